#!/usr/bin/env bash
# Small files that were once misread, each with what the program has to make of it. Usage: tests/system/faults.sh FOLDER
#
# To add a file, add a line to a table below:
#   reads   FILE "words"…    the import succeeds, and says each of these words about the framework or its questions
#   refuses FILE "words"…    the import fails in two lines, the second with a way out, and says each of these words
# FILE is a path in the folder.
set -uo pipefail
inputs=$(realpath "${1:?Usage: tests/system/faults.sh FOLDER}") || exit 2
cd "$(dirname "$0")/../.." || exit

tests/system/build.sh || exit 1
program=$PWD/${CARGO_TARGET_DIR:-target}/debug/muster
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
checked=0 failed=0

# Every file is read with the memory and time that any sound file needs.
muster() { (ulimit -v 3000000; exec timeout 60 "$program" --data-dir "$place/data" "$@") 2>&1 < /dev/null; }

# verdict NAME CODE WANTED_CODE OUTPUT WORDS…
verdict() {
  local name=$1 code=$2 wanted=$3 output=$4 word
  shift 4
  checked=$((checked + 1))
  local wrong=()
  [ "$code" = "$wanted" ] || wrong+=("exit code $code instead of $wanted")
  for word in "$@"; do
    grep -qiF -- "$word" <<< "$output" || wrong+=("nothing about “$word”")
  done
  [ ${#wrong[@]} -eq 0 ] && return
  failed=$((failed + 1))
  printf '!! %s\n' "$name"
  printf '   %s\n' "${wrong[@]}"
  head -n 12 <<< "$output" | sed 's/^/   | /'
}

reads() {
  local name=$1 output code
  shift
  output=$(muster framework import --yes "$inputs/$name")
  code=$?
  # What it was kept as names the framework whose questions are looked at.
  local id
  id=$(sed -n 's/^Kept on this device as \([^ ]*\) .*/\1/p' <<< "$output")
  [ -z "$id" ] || output+=$'\n'$(muster questions "$id")
  rm -rf "$place/data/frameworks"
  verdict "$name" "$code" 0 "$output" "$@"
}

refuses() {
  local name=$1 output code
  shift
  output=$(muster framework import --yes "$inputs/$name")
  code=$?
  [ "$(wc -l <<< "$output")" -eq 2 ] || output="(not two lines) $output"
  verdict "$name" "$code" 1 "$output" "$@"
}

# moves OLD NEW "words"…: answers to A1 and A2 of the first file can be confirmed by the second, and Muster says each of these words
moves() {
  local name="$1 → $2" output ids=() it
  for it in "$1" "$2"; do
    ids+=("$(muster framework import --yes "$inputs/$it" | sed -n 's/^Kept on this device as \([^ ]*\) .*/\1/p')")
  done
  shift 2
  output=$(muster init Quay --me Ana --framework "${ids[0]}" &&
    muster answer A1 1 && muster answer A2 2 && muster review finish --yes) &&
    output=$(muster review open Next --site "Security programme" --framework "${ids[1]}" --assign me=all &&
      muster answer --confirm)
  verdict "$name" "$?" 0 "$(tr -s ' ' <<< "$output")" "$@"
  rm -rf "$place/data"
}

echo "-- frameworks from catalogs and libraries"
refuses 01-profile-on-profile/chain.json "OSCAL Profile" "catalog as JSON"
reads 03-groups-without-id/oscal-group-noid.json "2 to assess" "Keep logs" "Read logs"
for it in only named scored; do
  reads 12-ciso-question-without-name/ciso-question-$it.yaml "1 to assess"
done
reads 12-ciso-question-without-name/ciso-question-only.yaml "How many people work here?"
moves "14-next-years-file/questionnaire 2026.csv" "14-next-years-file/questionnaire 2027.csv" \
  "2 answers from last time confirmed" "muster answer A3" "(1 left)"
reads 25-control-counted-twice/oscal-class-control.json "1 × control"

echo "-- frameworks from tables"
f=04-questions-without-words
reads $f/ctl.csv "2 to assess" "Is there an inventory?"
reads $f/german.csv "2 to assess" "Gibt es eine Übersicht?"
reads $f/german2.csv "2 to assess" "A1  Übersicht"
reads $f/multiline-header.csv "2 to assess" "Is there an inventory?"
reads $f/qtext.csv "2 to assess" "Is there an inventory?"
f=05-decimal-comma-weight
reads $f/weight-dot.csv "2 to assess" "Is there an inventory?"
reads $f/weight-comma.csv "2 to assess" "Is there an inventory?"
refuses $f/weight-word.csv "line 3" "“n/a” is no weight"
refuses 08-open-quote/unbalanced.csv "line 2" "quotation mark"
reads 09-longest-sheet-wins/lookup-longest.xlsx "2 to assess" "Tab: Questionnaire" "aren’t used: Lookups"
f=10-merged-headings
reads $f/merged-group.xlsx "4 to assess" "2 × dimension"
reads $f/merged-two.xlsx "4 to assess" "2 × dimension" "3 × topic"
f=17-title-above-header
reads $f/banner.csv "2 to assess" "Is there an inventory?"
reads $f/banner.xlsx "2 to assess" "Is there an inventory?"
f=18-sep-line
reads $f/sep.csv "2 to assess" "Is there an inventory?"
reads $f/sep-comma.csv "2 to assess" "Is there an inventory?"
reads $f/semicolon-quoted-commas.csv "2 to assess" "Is there an inventory?"
f=20-headings-and-totals
reads $f/assessable.csv "2 to assess" "Is there a list of accounts?"
reads $f/section-rows.csv "3 to assess" "Is there a policy?"
reads $f/sections.csv "3 to assess" "Accounts" "Are logs kept?"
reads $f/totals.csv "2 to assess" "totals: row 4"
reads 26-invented-id-in-message/dup-text-noid.csv "3 to assess"
refuses 27-hostile-workbooks/panic.xlsx "damaged"
refuses 27-hostile-workbooks/wide.xlsx "two million cells"

echo "-- answers, actions and files"
# says NAME CODE ARGUMENTS… -- WORDS…: what any command says
says() {
  local name=$1 wanted=$2 arguments=() output code
  shift 2
  while [ "$1" != -- ]; do arguments+=("$1"); shift; done
  shift
  output=$(muster "${arguments[@]}")
  code=$?
  verdict "$name" "$code" "$wanted" "$output" "$@"
}
quietly() { muster "$@" > "$place/last" || { cat "$place/last"; echo "!! muster $*"; exit 1; }; }
# begin PACK: an assessment by this framework, answered by one person
begin() {
  rm -rf "$place/data"
  # These packs were written for an earlier format.
  sed "s/ by: person,//" "$1" > "$place/tiny.yaml"
  quietly init Harbour --me Ana --framework "$place/tiny.yaml" --review "2026 H2" --open
}
f=06-percent-cell
begin "$inputs/$f/tiny.yaml"
says $f/ans-percent.xlsx 0 import "$inputs/$f/ans-percent.xlsx" -- "1 new"
says $f/ans-percent.xlsx 0 answer p2 -- "85"
says $f/ans-100pct.xlsx 0 import "$inputs/$f/ans-100pct.xlsx" --yes -- "1 changed"
says $f/ans-100pct.xlsx 0 answer p2 -- "100"
f=08-open-quote
says $f/ans-unbalanced.csv 1 import "$inputs/$f/ans-unbalanced.csv" -- "line 2" "quotation mark"
says $f/act-unbalanced.csv 1 import "$inputs/$f/act-unbalanced.csv" -- "line 2" "quotation mark"
f=18-sep-line
says $f/ans-sep.csv 0 import "$inputs/$f/ans-sep.csv" -- "1 new"
f=27-hostile-workbooks
for it in panic:damaged "wide:two million cells"; do
  file=$inputs/$f/${it%:*}.xlsx
  says "$f/$it, answers" 1 import "$file" -- "${it#*:}"
  says "$f/$it, actions" 1 import "$file" --map "import as=actions" -- "${it#*:}"
  says "$f/$it, review" 1 review import "$file" --date 2020-03-31 -- "${it#*:}"
done
f=23-force-replaces-link
mkdir "$place/real"
echo old > "$place/real/a.csv"
ln -s real/a.csv "$place/a.csv"
mkfifo "$place/pipe"
says $f 0 export "$place/a.csv" --force -- "questions of" "are in"
[ -L "$place/a.csv" ] || echo "the link is gone" > "$place/real/a.csv"
cat "$place/pipe" > "$place/piped" &
says $f 0 export "$place/pipe" --force -- "questions of" "are in"
[ -p "$place/pipe" ] || echo "the pipe is gone" > "$place/piped"
wait
verdict "$f, behind the link" 0 0 "$(cat "$place/real/a.csv")" "question,level"
verdict "$f, through the pipe" 0 0 "$(cat "$place/piped")" "question,level"

echo "$checked files checked, $failed wrong"
[ "$failed" -eq 0 ]
