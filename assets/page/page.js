// The page on which a guest answers the questions of a review and gets back an encrypted text.
//
// The answers stay in this tab: the browser keeps them with the entry in the tab's history, so that a reload loses
// nothing and no other page can read them.

/** The questions that are asked, and their sections. On a page for everybody they depend on the name. */
let sections = data.sections;
let questions = [];
/** The questions that count as progress. Those without levels are optional, unless there are no others. */
let required = [];

/** What the guest entered. An answer is `{value, note}`, by question; `value` is written as Muster's model writes it. */
const entered = { name: "", answers: {}, ...history.state };
language = entered.language ?? language;
/** The result of the last encryption: `{text, code, name}`. */
let sealed = null;

// ---- Names on a page for everybody ----

/** Returns the person with the entered name, if the review knows one. */
function knownPerson() {
  const entry = nameParts(entered.name).join(" ");
  return data.people.find((it) => nameParts(it.name).join(" ") === entry);
}

/** Returns people whose names contain all parts of the entered name, or the other way round. */
function similarPeople() {
  const entry = nameParts(entered.name);
  const contains = (all, some) => some.length > 0 && some.every((it) => all.includes(it));
  return data.people.filter((it) => contains(nameParts(it.name), entry) || contains(entry, nameParts(it.name)));
}

/** Chooses the questions for the entered name. Returns whether they are others than before. */
function chooseQuestions() {
  const asked = knownPerson()?.questions;
  const isAsked = (question) => !asked || asked.includes(question.id) || isAnswered(question);
  const chosen = data.sections.map((section) => ({ ...section, questions: section.questions.filter(isAsked) }));
  sections = chosen.filter((section) => section.questions.length > 0);
  const before = questions.length;
  questions = sections.flatMap((section) => section.questions);
  required = questions.some((it) => !it.open) ? questions.filter((it) => !it.open) : questions;
  return questions.length !== before;
}

function saveDraft() {
  try {
    history.replaceState({ ...entered, language }, "");
  } catch {
    // Some browsers limit how often this may be done. The next change saves everything.
  }
}

// ---- Answers ----

const answerOf = (question) => entered.answers[question.id];
const isAnswered = (question) => answerOf(question) !== undefined;
const problemOf = (question) => problemOfValue(question, answerOf(question)?.value);

function change(question, answer) {
  if (answer === null) delete entered.answers[question.id];
  else entered.answers[question.id] = { note: "", ...answerOf(question), ...answer };
  sealed = null;
  saveDraft();
  drawProgress();
  drawFinish();
  for (const button of repeatButtons) button.update();
}

// ---- Answers of the last review ----

/** The buttons that repeat the last answers of a section. */
let repeatButtons = [];

function wordsOf(question, value) {
  if (kindOf(value) === "option") return inLanguage(question.levels.find((it) => it.id === value.option)?.label);
  if (kindOf(value) === "dont-know") return say("dont-know");
  return kindOf(value) === "not-applicable" ? say("not-applicable") : value[kindOf(value)];
}

/** The last answer, with a button that gives it again while the question is open. */
function lastAnswer(question, place, draw) {
  if (!question.last) return null;
  const repeat = () => {
    change(question, { value: question.last });
    draw();
    (place.querySelector(":checked") ?? place.querySelector("input, textarea")).focus({ preventScroll: true });
  };
  const button = make("button", { type: "button", className: "link", onclick: repeat }, say("same"));
  let words = say("last-time", { answer: wordsOf(question, question.last) });
  if (question.decided) words += ` · ${say("last-decided", { answer: wordsOf(question, question.decided) })}`;
  return make("p", { className: "last" }, make("span", {}, words), isAnswered(question) ? null : button);
}

/** A button that repeats the last answers to all open questions of a section. */
function repeatButton(section, places) {
  const open = () => section.questions.filter((it) => it.last && !isAnswered(it));
  const repeat = () => {
    for (const question of open()) change(question, { value: question.last });
    for (const place of places) place.draw();
    places[0].focus({ preventScroll: true });
  };
  const button = make("button", { type: "button", className: "button same", onclick: repeat });
  button.update = () => {
    button.hidden = open().length === 0;
    button.textContent = say("same-all", { n: open().length });
  };
  button.update();
  repeatButtons.push(button);
  return button;
}

// ---- Questions ----

function drawQuestion(question, number) {
  const place = make("fieldset", { id: `question-${number}`, tabIndex: -1 });
  const draw = () => {
    const guidance = inLanguage(question.guidance);
    fill(
      place,
      make("legend", {}, question.reference && make("small", {}, question.reference), inLanguage(question.text)),
      guidance && make("p", { className: "guidance" }, guidance),
      lastAnswer(question, place, draw),
      ...(question.open ? [openField(question, number)] : question.levels.map((it) => levelOption(question, number, it, draw))),
      otherOptions(question, number, draw),
      remarks(question, draw),
    );
  };
  draw();
  place.draw = draw;
  return place;
}

/** A choice. Choosing keeps the focus on it, although the question is drawn again. */
function option(question, number, value, words, draw) {
  const chosen = answerOf(question)?.value;
  const isSame = chosen !== undefined && kindOf(chosen) === kindOf(value) && (chosen.option === value.option);
  const id = `choice-${number}-${value.option ?? kindOf(value)}`;
  const choose = () => {
    change(question, { value });
    draw();
    document.getElementById(id).focus({ preventScroll: true });
  };
  const input = make("input", { type: "radio", name: `question-${number}`, id, checked: isSame, onchange: choose });
  return make("label", { className: "option" }, input, words);
}

function levelOption(question, number, level, draw) {
  const text = inLanguage(level.text);
  const words = make("span", {}, make("b", {}, level.number === null ? "" : `${level.number} `, labelOf(level)), text && make("span", {}, text));
  return option(question, number, { option: level.id }, words, draw);
}

function otherOptions(question, number, draw) {
  const applies = { "not-applicable": { reason: "" } };
  return make(
    "div",
    { className: "others" },
    option(question, number, "dont-know", say("dont-know"), draw),
    question.allowsNotApplicable ? option(question, number, applies, say("not-applicable"), draw) : null,
  );
}

/** The field of a question without levels. */
function openField(question, number) {
  const value = answerOf(question)?.value ?? {};
  const kind = question.open === "text" ? "text" : "number";
  const input = make(kind === "text" ? "textarea" : "input", {
    value: value[kind] ?? "",
    maxLength: kind === "text" ? 4000 : 32,
    "aria-label": inLanguage(question.text),
  });
  if (kind === "number") Object.assign(input, { type: "text", inputMode: "decimal" });
  const problem = problemLine(question);
  input.oninput = () => {
    const typed = kind === "text" ? input.value.trim() : input.value.trim().replace(",", ".");
    change(question, typed === "" ? null : { value: { [kind]: typed } });
    for (const other of document.getElementsByName(`question-${number}`)) other.checked = false;
    problem.update();
  };
  return make("div", {}, input, problem);
}

/** A line that says what is wrong with an answer. It is empty while nothing is. */
function problemLine(question) {
  const line = make("p", { className: "problem", role: "alert", hidden: true });
  line.update = () => {
    const problem = problemOf(question);
    line.hidden = problem === null;
    line.textContent = problem === null ? "" : say(problem);
  };
  return line;
}

/** The note of an answer, or the reason why a question doesn't apply. */
function remarks(question, draw) {
  const answer = answerOf(question);
  if (answer === undefined || question.open) return null;
  const isReason = kindOf(answer.value) === "not-applicable";
  const text = isReason ? answer.value["not-applicable"].reason : answer.note;
  const input = make("textarea", { value: text, rows: 1, maxLength: 2000 });
  input.oninput = () => {
    const typed = input.value;
    change(question, isReason ? { value: { "not-applicable": { reason: typed } } } : { note: typed });
  };
  const clear = () => {
    change(question, null);
    draw();
  };
  return make(
    "div",
    { className: "remarks" },
    make("label", { className: "field" }, make("span", {}, say(isReason ? "reason" : "note")), input),
    make("button", { type: "button", className: "link", onclick: clear }, say("clear")),
  );
}

// ---- Encryption ----

/** Returns the answers as `[question, value, note]`, sorted by question. Their code is made from exactly this text. */
function finalAnswers() {
  const answers = questions.filter(isAnswered).map((question) => {
    const { value, note } = answerOf(question);
    if (kindOf(value) !== "not-applicable") return [question.id, value, tidy(note)];
    return [question.id, { "not-applicable": { reason: tidy(value["not-applicable"].reason) } }, ""];
  });
  return answers.sort(([one], [other]) => (one < other ? -1 : 1));
}

function encryptAnswers() {
  const answers = finalAnswers();
  const guest = data.guest?.id ?? null;
  const name = data.guest?.name ?? entered.name.trim();
  const secret = data.guest?.secret ?? null;
  const content = { format: "muster answers", version: 1, review: data.review, guest, secret, name, at: Date.now(), answers };
  const file = seal.encrypt(JSON.stringify(content), data.recipients.map(seal.fromBase64));
  const lines = seal.toBase64(file).match(/.{1,64}/g).join("\n");
  const text = `-----BEGIN AGE ENCRYPTED FILE-----\n${lines}\n-----END AGE ENCRYPTED FILE-----\n`;
  return { text, code: codeOf(answers), name };
}

// ---- End of the page ----

const finish = make("section", { className: "finish" });

function submitAnswers() {
  const first = questions.findIndex((it) => problemOf(it) !== null);
  if (data.guest === null && !isNameClear()) return;
  if (first >= 0) {
    const place = document.getElementById(`question-${first}`);
    return complain(place.querySelector(".remarks textarea, input[type=text]"), say(problemOf(questions[first])));
  }
  sealed = encryptAnswers();
  saveDraft();
  drawFinish();
  const heading = finish.querySelector("h2");
  heading.focus({ preventScroll: true });
  heading.scrollIntoView({ block: "start" });
}

/** Returns whether the name can belong to one person only. Otherwise it asks. */
function isNameClear() {
  const field = document.getElementById("name");
  const known = knownPerson();
  if (entered.name.trim() === "") complain(field, say("name-missing"));
  else if (known?.usesMuster) complain(field, say("name-uses-muster", { name: known.name }));
  else if (known === undefined && entered.newName !== entered.name && similarPeople().length > 0) askWhoItIs(field);
  else return true;
  return false;
}

/** Offers the people with a similar name, so that nobody gets a second voice. */
function askWhoItIs(field) {
  const choose = (name, newName) => () => {
    Object.assign(entered, { name, newName });
    chooseQuestions();
    saveDraft();
    drawPage();
    submitAnswers();
  };
  const button = (text, onclick) => make("button", { type: "button", className: "button", onclick }, text);
  const people = similarPeople().map((it) => button(it.name, choose(it.name, null)));
  complain(field, say("name-similar"), ...people, button(say("name-new"), choose(entered.name, entered.name)));
}

/** Shows what is wrong below a field and moves there. */
function complain(field, problem, ...buttons) {
  field.parentElement.querySelector(".problem")?.remove();
  const line = make("div", { className: "problem", role: "alert" }, problem);
  if (buttons.length > 0) line.append(make("div", { className: "buttons" }, ...buttons));
  field.after(line);
  field.setAttribute("aria-invalid", "true");
  field.addEventListener("input", () => (line.remove(), field.removeAttribute("aria-invalid")), { once: true });
  field.focus();
}

function drawFinish() {
  fill(finish, ...(sealed ? resultParts() : submitParts()));
}

function submitParts() {
  const answered = questions.filter(isAnswered).length;
  const open = required.filter((it) => !isAnswered(it)).length;
  const button = make("button", { type: "button", className: "button main", onclick: submitAnswers, disabled: answered === 0 });
  button.append(say("encrypt"));
  return [
    make("h2", { tabIndex: -1 }, say("finish-title")),
    make("p", { className: "muted" }, open === 0 ? say("all-answered") : say("some-open", { open, all: required.length })),
    make("div", { className: "buttons" }, button),
  ];
}

function resultParts() {
  const code = make(
    "div",
    { className: "code" },
    say("code-title"),
    make("strong", {}, sealed.code),
    make("p", { className: "muted" }, say("code-about")),
  );
  const text = make("textarea", { readOnly: true, value: sealed.text, "aria-label": say("text"), onfocus: () => text.select() });
  const status = make("p", { className: "muted", role: "status" });
  const copy = async () => {
    status.textContent = say((await copyText(text)) ? "copied" : "copy-yourself");
  };
  return [
    make("h2", { tabIndex: -1 }, say("send-title")),
    make("p", {}, say("send-about")),
    make(
      "div",
      { className: "buttons" },
      make("button", { type: "button", className: "button main", onclick: copy }, say("copy")),
      make("button", { type: "button", className: "button", onclick: saveFile }, say("save")),
    ),
    status,
    text,
    code,
  ];
}

/** Copies the text of a field. Browsers offer their clipboard only on pages from https. */
async function copyText(field) {
  try {
    await navigator.clipboard.writeText(field.value);
    return true;
  } catch {
    field.focus();
    field.select();
    return document.execCommand("copy");
  }
}

function saveFile() {
  const name = sealed.name.replace(/[^\p{L}\p{N}]+/gu, "-");
  const link = make("a", { href: URL.createObjectURL(new Blob([sealed.text], { type: "text/plain" })) });
  link.download = `answers-${name}.txt`;
  link.click();
}

// ---- The page as a whole ----

const progress = make("footer", { className: "progress" });

function drawProgress() {
  const answered = required.filter(isAnswered).length;
  const isDone = answered === required.length;
  const words = say("progress", { answered, all: required.length });
  const next = make("button", { type: "button", className: isDone ? "button main" : "button", onclick: goOn });
  next.append(say(isDone ? "finish" : "next"));
  fill(
    progress,
    make("progress", { max: required.length, value: answered, "aria-label": words }),
    make("div", {}, make("span", {}, words), next),
  );
}

/** Moves to the next question without an answer below the top of the screen, or to the end. */
function goOn() {
  const open = questions.flatMap((question, number) => (isAnswered(question) || !required.includes(question) ? [] : [number]));
  const places = open.map((number) => document.getElementById(`question-${number}`));
  const below = places.find((it) => it.getBoundingClientRect().top > 60);
  const target = below ?? places[0] ?? finish.querySelector("h2");
  target.focus({ preventScroll: true });
  target.scrollIntoView({ block: "start" });
}

function nameField() {
  if (data.guest !== null) return null;
  const input = make("input", { type: "text", id: "name", value: entered.name, maxLength: 80, autocomplete: "name" });
  input.oninput = () => {
    entered.name = input.value;
    sealed = null;
    saveDraft();
    drawFinish();
  };
  input.onchange = () => chooseQuestions() && drawPage();
  return make("div", { className: "field" }, make("label", { htmlFor: "name" }, say("name")), input);
}

function drawPage() {
  document.documentElement.lang = language;
  document.title = data.title;
  let number = 0;
  repeatButtons = [];
  const drawn = sections.map((section) => {
    const places = section.questions.map((question) => drawQuestion(question, number++));
    return make("section", {}, make("h2", {}, inLanguage(section.title)), repeatButton(section, places), ...places);
  });
  drawProgress();
  drawFinish();
  fill(
    document.body,
    make(
      "header",
      { className: "intro" },
      make("div", { className: "top" }, make("span", {}, data.workspace), languageButtons(() => (saveDraft(), drawPage()))),
      make("h1", {}, data.title),
      make("p", {}, say("hello")),
      make("p", { className: "private" }, say("private")),
      nameField(),
    ),
    make("main", {}, ...drawn, finish),
    progress,
  );
}

addEventListener("beforeunload", (event) => {
  if (sealed === null && Object.keys(entered.answers).length > 0) event.preventDefault();
});
chooseQuestions();
drawPage();
