function createForm() {
  const form = FormApp.create(CONTENT.title).setTitle(CONTENT.title).setDescription(CONTENT.description);
  form.setPublishingSummary(false);
  form.addTextItem().setTitle(CONTENT.name).setRequired(true);
  const isAddress = FormApp.createTextValidation().requireTextIsEmail().build();
  form.addTextItem().setTitle(CONTENT.address).setRequired(true).setValidation(isAddress);
  const chooser = CONTENT.section ? form.addMultipleChoiceItem().setTitle(CONTENT.section).setRequired(true) : null;
  const ways = [];
  for (const section of CONTENT.sections) {
    if (chooser) {
      const page = form.addPageBreakItem().setTitle(section.title);
      // This ends the form after the section above the break.
      if (ways.length > 0) page.setGoToPage(FormApp.PageNavigationType.SUBMIT);
      ways.push(chooser.createChoice(section.title, page));
    }
    for (const { title, choices, comment } of section.questions) {
      if (choices.length > 0) form.addMultipleChoiceItem().setTitle(title).setChoiceValues(choices);
      else form.addParagraphTextItem().setTitle(title);
      if (comment) form.addParagraphTextItem().setTitle(comment);
    }
  }
  if (chooser) chooser.setChoices(ways);
  form.setPublished(true);
  console.log(`${CONTENT.link}: ${form.getPublishedUrl()}`);
}
