// Checks that the size of a phone's message doesn't depend on the answer, for every question of every shipped framework.
// It runs the page that `muster room` serves, without a browser.
//
//   node sizes.js PROGRAM EMPTY_FOLDER

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { compileFunction } from "node:vm";

const [program, folder] = process.argv.slice(2);

/** Runs in the page: sends every kind of answer to every question. Returns the number of messages and their sizes. */
async function measure() {
  const longest = (length) => "€".repeat(length);
  const { encrypt } = seal;
  const sizes = [];
  let last;
  // The cipher adds the same number of bytes to texts of one size, so only the last message is encrypted.
  seal = { ...seal, encrypt: (...args) => void sizes.push(Buffer.byteLength((last = args)[0])) };
  request = async () => null;
  load = () => {};
  Object.assign(phone, { guest: data.review, name: longest(80) });
  for (const question of allQuestions) {
    const values = ["dont-know", ...["x", longest(MAX_NOTE)].map((reason) => ({ "not-applicable": { reason } }))];
    if (!question.open) values.push(...question.levels.map((it) => ({ option: it.id })));
    else values.push(...(question.open === "text" ? [{ text: "x" }, { text: longest(MAX_TEXT) }] : [{ number: "5" }, { number: "99.5" }]));
    for (const answer of [...values.map((value) => ({ value, note: "" })), { value: values.at(-1), note: longest(MAX_NOTE) }]) {
      Object.assign(phone, { answers: { [question.id]: answer }, unsent: { [question.id]: 1 } });
      await sendMessage();
    }
  }
  const batch = allQuestions.map((it) => [it.id, { value: "dont-know", note: "" }]);
  Object.assign(phone, { answers: Object.fromEntries(batch), unsent: Object.fromEntries(batch) });
  const single = [...sizes];
  await sendMessage();
  return { sizes: single, largest: encrypt(...last) };
}

/** Runs `measure` in the page. The browser is replaced by an object that accepts every call. */
function measurePage(html) {
  const [textContent, ...scripts] = Array.from(html.matchAll(/<script[^>]*>(.*?)<\/script>/gs), (it) => it[1]);
  const getElementById = (id) => (id === "problem" ? null : inert);
  const fixed = { textContent, getElementById, languages: [], getItem: () => null, state: null, [Symbol.toPrimitive]: () => "" };
  const inert = new Proxy(() => {}, { get: (_, name) => (name in fixed ? fixed[name] : inert), set: () => true, apply: () => inert });
  const names = ["document", "window", "navigator", "location", "history", "localStorage", "addEventListener", "setTimeout", "fetch"];
  return compileFunction(`${scripts.join("\n")}\nreturn (${measure})();`, names)(...names.map(() => inert));
}

const { frameworks } = JSON.parse(execFileSync(program, ["--data-dir", folder, "--json", "framework", "list"]));
assert.ok(frameworks.length > 1);
for (const { id } of frameworks) {
  const options = ["--data-dir", `${folder}/${id}`];
  const muster = (...words) => execFileSync(program, [...options, ...words], { stdio: "pipe" });
  muster("organisation", "create", "Harbour", "--me", "Ana");
  muster("assessment", "create", "--framework", id);
  muster("review", "open", "First", "--blind");
  muster("network", "loopback");
  const room = spawn(program, [...options, "room", "--address", "127.0.0.1"]);
  try {
    let address;
    for await (address of createInterface(room.stdout)) if (address.startsWith("http:")) break;
    const { sizes, largest } = await measurePage(await (await fetch(address)).text());
    assert.equal(new Set(sizes).size, 1, `${id}: messages differ in size`);
    assert.equal((await fetch(`${address}room`, { method: "POST", body: largest })).status, 200, "the room takes the largest message");
    console.log(`${id}: ${sizes.length} messages of ${sizes[0]} bytes`);
  } finally {
    room.kill();
    await once(room, "exit");
  }
}
