#!/usr/bin/env bash
# A second implementation in Python, which follows docs/protocol.md, accepts the golden data and refuses tampered copies.
# In a workspace that the program makes now, it finds for each device exactly the free text that is meant for it,
# and the figures that were signed.
set -euo pipefail
cd "$(dirname "$0")/../.."

loud() { printf '\n!! NOT RUN: %s\n' "$1"; }

tools=${CARGO_TARGET_DIR:-target}/protocol-python
wanted=tests/golden/requirements.txt
install_tools() {
  .ci/packages.sh python3-venv && python3 -m venv --clear "$tools" &&
    "$tools/bin/pip" install --quiet --only-binary :all: --requirement "$wanted" && cp "$wanted" "$tools"
}
cmp -s "$wanted" "$tools/requirements.txt" || install_tools ||
  { loud "the protocol in Python: its libraries can't be installed here"; exit 0; }

for golden in tests/golden/[0-9]*/; do
  [ "$golden" != tests/golden/0.2.0/ ] || continue # An older format.
  echo "-- $golden"
  "$tools/bin/python" -B tests/golden/verify.py "$golden"
  [[ $golden == *-series/ ]] || "$tools/bin/python" -B tests/golden/tamper.py "$golden"
done

echo "-- free text"
tests/system/build.sh
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
on() {
  "${CARGO_TARGET_DIR:-target}/debug/muster" --offline --data-dir "$place/$1" "${@:2}" > "$place/out" 2>&1 ||
    { cat "$place/out"; exit 1; }
}
admit() {
  on Ana invite "$1" --area hr --out "$place/$1.muster-ticket"
  on "$1" join "$place/$1.muster-ticket" --me "$1"
  on "$1" export "$place/$1.muster-request"
  on Ana member accept "$place/$1.muster-request"
  on "$1" import "$place/$1.muster-bundle"
}
bundle=$place/all.muster-bundle
send() { rm -f "$bundle"; on "$1" export "$bundle"; on "$2" import "$bundle"; }
# finds NAME WORDS: all keys of that device open these words in Ana's records, and no others.
finds() {
  send Ana "$1"
  found=$("$tools/bin/python" -B tests/golden/free_text.py "$bundle" "$place/$1"/workspaces/*/key)
  echo "$1: ${found:-nothing}"
  [ "$found" = "$2" ] || { echo "!! expected: ${2:-nothing}"; exit 1; }
}

on Ana init Harbour --me Ana --review First
admit Ben
on Ana member edit Ben --dimensions staffing
on Ana member add Sue --dimensions staffing
on Ana answer S1 3 --note almond
on Ana answer S1 2 --for Sue --note hazel
finds Ben ""
on Ben answer S1 1 --note walnut
on Ben send --yes
send Ben Ana
on Ana review end --yes
on Ana agree S1 2 --kind majority --reason Voted --dissent "Sue: quince"
on Ana review finish --yes
admit Boss
finds Ana "answers:almond answers:walnut confidential:hazel discussion:quince"
finds Ben "answers:walnut discussion:quince"
finds Boss "discussion:quince"
on Ana member erase Ben --yes
on Ana answer S1 --for Sue --erase-note --yes
finds Ana "answers:almond discussion:quince"
on Ana verify

echo "-- signed copy"
cp -r tests/golden/0.3.0-series/ana "$place/Lead"
on Lead review finish --yes
on Lead export "$bundle" --force
"$tools/bin/python" -B tests/golden/verify.py "$bundle" "$place"/Lead/workspaces/*/key > "$place/copies"
"${CARGO_TARGET_DIR:-target}/debug/muster" --offline --data-dir "$place/Lead" result --json > "$place/shown"
"$tools/bin/python" - "$place/copies" "$place/shown" << 'END'
import json, sys
[copy], shown = (json.load(open(it, encoding="utf-8")) for it in sys.argv[1:])
assert copy["builds_on"] and copy["tier"] == shown["tier_id"]
assert sum("rating" in it for it in copy["nodes"].values()) == shown["coverage"]["applicable"]
for it in shown["measures"]:
    figures = copy["nodes"][it["node"]] if it["node"] else copy["overall"]
    assert figures["scores"][it["measure"]] == it["value"], it
print(f"{len(shown['measures'])} scores are shown as they were signed")
END
