function createForm() {
  const form = FormApp.create(CONTENT.title).setTitle(CONTENT.title).setDescription(CONTENT.description);
  form.setPublishingSummary(false);
  form.addTextItem().setTitle(CONTENT.name).setRequired(true);
  const isAddress = FormApp.createTextValidation().requireTextIsEmail().build();
  form.addTextItem().setTitle(CONTENT.address).setRequired(true).setValidation(isAddress);
  const chooser = CONTENT.part ? form.addMultipleChoiceItem().setTitle(CONTENT.part).setRequired(true) : null;
  const ways = [];
  for (const part of CONTENT.parts) {
    const page = CONTENT.parts.length > 1 ? form.addPageBreakItem().setTitle(part.title) : null;
    if (chooser) {
      // This ends the form after the part above the break.
      if (ways.length > 0) page.setGoToPage(FormApp.PageNavigationType.SUBMIT);
      ways.push(chooser.createChoice(part.title, page));
    }
    for (const { title, choices, comment } of part.questions) {
      if (choices.length > 0) form.addMultipleChoiceItem().setTitle(title).setChoiceValues(choices);
      else form.addParagraphTextItem().setTitle(title);
      if (comment) form.addParagraphTextItem().setTitle(comment);
    }
  }
  if (chooser) chooser.setChoices(ways);
  form.setPublished(true);
  console.log(`${CONTENT.link}: ${form.getPublishedUrl()}`);
}
