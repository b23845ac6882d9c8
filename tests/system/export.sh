#!/usr/bin/env bash
# automerge-js reads the levels, texts and dates of an exported review.
set -euo pipefail
cd "$(dirname "$0")/../.."

loud() { printf '\n!! NOT RUN: %s\n' "$1"; }
command -v npm > /dev/null || .ci/packages.sh npm || true

tests/system/build.sh
program=$(realpath "${CARGO_TARGET_DIR:-target}/debug/muster")
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cd "$place"
npm install --prefix . --ignore-scripts --no-fund --no-audit --loglevel=error @automerge/automerge@3.6.0 > /dev/null ||
  { loud "an export in automerge-js: it can't be installed here"; exit 0; }

muster() { timeout 60 "$program" --data-dir ana --offline "$@" > log 2>&1 || { cat log >&2; exit 1; }; }
began=$(date +%s)
muster init Harbour --me Ana --review "2026 H2" --open
muster answer staffing.capacity 2 --note "Jörg left 🦀"
muster review edit --summary "We ask for a guard."
muster finding edit 1 --title "Too few people" --severity high
muster action add "Hire a guard" --due 2040-02-29
muster export review.automerge

BEGAN=$began node --input-type=module <<'JS'
import * as Automerge from "@automerge/automerge";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const review = Automerge.load(readFileSync("review.automerge"));
const [answer] = review.questions["staffing.capacity"].answers;
assert.deepEqual([answer.by, answer.level, answer.note], ["Ana", 2, "Jörg left 🦀"]);
assert.deepEqual([review.title, review.summary], ["2026 H2", "We ask for a guard."]);
assert.deepEqual([review.findings[0].title, review.findings[0].severity], ["Too few people", "high"]);
assert.deepEqual(review.actions[0].due, new Date("2040-02-29"));
const changed = new Date(Automerge.getHistory(review)[0].change.time * 1000);
for (const date of [review.opened, answer.at, changed]) {
  assert(process.env.BEGAN * 1000 <= date.getTime() && date.getTime() <= Date.now(), `${date} isn't during this check`);
}
const edited = Automerge.change(review, (it) => Automerge.splice(it, ["summary"], 13, 0, "night "));
assert.equal(edited.summary, "We ask for a night guard.");
console.log("automerge-js reads levels, texts and dates");
JS
