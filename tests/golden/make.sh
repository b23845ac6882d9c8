#!/usr/bin/env bash
# Makes the golden data of a version with its program. Never run it for a version that is released.
#
# usage: tests/golden/make.sh [PROGRAM [VERSION]]     Needs faketime and python3.
set -euo pipefail
cd "$(dirname "$0")/../.."

repository=$PWD
program=$(realpath "${1:-${CARGO_TARGET_DIR:-target}/debug/muster}")
version=${2:-$("$program" --version | cut -d' ' -f2)}
golden=$repository/tests/golden/$version
newest=$(basename -a tests/golden/[0-9]* "$version" | sort -V | tail -n 1)
if [ "$version" != "$newest" ] || git rev-parse --quiet --verify "refs/tags/v$version" > /dev/null; then
  echo "$version is released, so its golden data must not change" >&2
  exit 1
fi

place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cd "$place"
mkdir -p out/folder out/backup

# The data is dated in the past, so that the ticket has expired for every clock that will test it.
export TZ=UTC MUSTER_LANGUAGE=en
offset=$(($(date -d '2026-01-15 10:00' +%s) - $(date +%s)))
as() { faketime -f "$offset" "$program" --offline --data-dir "$1" "${@:2}"; }
ana() { as out/data "$@"; }
ben() { as ben "$@"; }
in_window() { "$repository/tests/system/window-step.sh" "$offset" "$@"; }
field() { python3 -c 'import json, sys; print(json.load(sys.stdin)[sys.argv[1]])' "$1"; }

# join DEVICE NAME: joins by a request file and a bundle.
join() {
  ana invite "$2" --dimensions staffing --out "$1.muster-ticket"
  as "$1" join "$1.muster-ticket" --me "$2" --device "test-$1"
  as "$1" export "$1.muster-request"
  ana member accept "$1.muster-request"
  as "$1" import "$1.muster-bundle"
}

# Lets each device exchange once. The folder doesn't stay added, so that it has few files and no data folder needs it.
through_folder() {
  for device in "$@"; do
    "$device" folder add out/folder
    "$device" sync
    "$device" folder remove out/folder
  done
}

# reply_to_mail MAIL WORDS: writes Jana's reply, with her words above the quoted request.
reply_to_mail() {
  python3 - "$@" << 'END'
import email, email.message, email.policy, sys
request = email.message_from_binary_file(open(sys.argv[1], "rb"), policy=email.policy.default)
quoted = "".join(f"> {line}\n" for line in request.get_body(["plain"]).get_content().splitlines())
reply = email.message.EmailMessage(email.policy.SMTP)
reply["From"], reply["To"] = "Jana <jana@example.org>", "Ana <ana@example.org>"
reply["Subject"], reply["Date"] = f"Re: {request['Subject']}", "Thu, 15 Jan 2026 11:00:00 +0000"
reply.set_content(f"{sys.argv[2]}\n\nOn 15 January 2026, Ana wrote:\n{quoted}", cte="quoted-printable")
sys.stdout.buffer.write(reply.as_bytes())
END
}

# status_reply DAY WORDS: writes Ben's reply of that day in January, above the quoted request.
status_reply() {
  printf 'From: ben@example.com\nDate: %s Jan 2026 11:00:00 +0000\n' "$1"
  printf 'Content-Type: text/plain; charset=utf-8\n\n%s\n\n' "$2"
  sed 's/^/> /' status-request.txt
}

# fill_in_form SCRIPT: writes the export of the form, with Fay's response.
fill_in_form() {
  python3 - "$1" << 'END'
import csv, json, sys
form = json.loads(open(sys.argv[1], encoding="utf-8").read().split("const CONTENT =")[1].rstrip(";\n"))
response = {"Timestamp": "2026-01-15 11:00:00", form["name"]: "Fay", form["address"]: "fay@example.org"}
for question in form["sections"][0]["questions"]:
    response[question["title"]] = question["choices"][1] if question["choices"] else ""
    if question["comment"]:
        response[question["comment"]] = ""
csv.writer(sys.stdout).writerows([response.keys(), response.values()])
END
}

# A finished and corrected review, with guests, a removal, an erasure and one of each kind of decision.
ana init "Golden test data" --me Ana --review First --device test-ana
ana org recovery-code out/recovery-code.txt
join ben Ben
join cleo Cleo
through_folder ana
ana member remove Cleo --yes
ana member add Jana --dimensions staffing
through_folder ana ben
ben answer S1 2 --note "Zuständigkeit offen"
ben answer S2 --dont-know
ben send --yes
through_folder ben ana
for question in L{1..9} S{1..9} P{1..10} T{1..10} M{1..8}; do
  ana answer "$question" $((${question:1} % 3 + 2))
done
ana answer S1 4 --note "named in writing" --basis tested --date 2026-01-10
ana answer S2 3
ana answer S3 --na "no own staff"
printf 'Minutes of a test.\n' > minutes.txt
ana answer S1 --evidence minutes.txt
ana send --yes
ana answer S2 2 --for Jana
ana send --for Jana --yes
ana member add Gustav --dimensions staffing
ana answer S4 3 --for Gustav --note "to be erased"
ana send --for Gustav --yes
ana review end --yes
ana agree S1 3 --kind majority --reason "a deputy is missing" --dissent "Ben: not in practice"
ana review edit --target staffing=4
ana review edit --summary "Staffing comes first."
ana action add "Name a deputy" --about S1 --owner Ben --due 2026-06-30 --cost "3000 EUR"
ana action add "Repair the gate" --owner Jana --due 2026-09-30
in_window out/data comment-on-question staffing.roles "Who stands in?"
in_window out/data comment-on-action "Name a deputy" "Ask HR first."
ana check T5 3 --tested "The restore took a day."
ana finding add "The gate is open at night" --severity high --observed "Seen twice."
ana review finish --yes
ana review correct --reason "A test had the wrong level."
ana check T5 4 --retest --tested "The restore took an hour."
ana review finish --note "Read and discussed." --yes
ana member erase Gustav --yes
ana verify --my-code --json | field issuer_code > out/issuer-code.txt
ana report --review First out/board.pdf
ana export --record --review First out/report.json
ana result --review First --json | field fingerprint > out/fingerprint.txt
ana finding list --review First --json > out/findings.json

# Ben replies to a request for status.
in_window out/data ask-ben-for-status status-request.txt
status_reply 16 "1: done" > out/status.eml

# An open review. Its answers are in files that Ana hasn't imported.
ana review open Second --blind --assign me=all --assign Ben=staffing --assign Jana=staffing
ana ask Jana --address jana@example.org --out drafts
reply_to_mail drafts/*.eml $'S1: 3, from the mail\nS2: 2' > out/reply.eml
ana member add Fay --dimensions measurement
ana ask Fay --form google --out form.gs
ana ask Fay --link https://forms.example.org/1 --out form-drafts
fill_in_form form.gs > out/form.csv
ana invite Emil --dimensions staffing --out out/emil.muster-ticket
as emil join out/emil.muster-ticket --me Emil --device test-emil
as emil answer S5 4 --note "from the sitting"
as emil send --yes
as emil export out/emil.muster-request
through_folder ana ben
faketime -f "$offset" "$program" --bind 127.0.0.1 --data-dir out/data invite Dora --role observer \
  --out out/dora.muster-ticket
as dora join out/dora.muster-ticket --me Dora --device test-dora
as dora export out/dora.muster-request
ben answer S1 5 --note "from the bundle"
ben send --yes
ben export out/ben.muster-bundle
ana folder add out/backup --backup
ana folder remove out/backup

# A handover replaces the recovery code, so a copy of Ana's device makes it.
cp -r out/data leaving
as leaving member hand-over --out out/handover.muster-bundle --yes --json | field recovery > out/handover-code.txt
ana answer S2 4 --note "in no envelope yet"

# A second organisation, with every operation that the command line can write.
olga() { as olga "$@"; }
send() { rm -f sent.muster-bundle; as "$1" export sent.muster-bundle; as "$2" import sent.muster-bundle; }
# sit NAME [GIVEN_NAME]: opens an invitation of Olga.
sit() {
  olga invite "$1" --dimensions staffing --out "$1.muster-ticket"
  as "$1" join "$1.muster-ticket" --me "${2:-$1}" --device "test-$1"
}
admit() {
  as "$1" export "$1.muster-request"
  olga member accept "$1.muster-request" --yes
  send olga "$1"
}
olga init Operations --me Olga --review First --device test-olga
olga org recovery-code first-code.txt
olga config sync off
olga review edit --title Renamed --due 2026-03-01
sit Paul
as Paul answer S1 2
as Paul send --yes
admit Paul
sit Rita Stranger
as Rita export Rita.muster-request
olga import Rita.muster-request || [ $? = 3 ]
olga resolve Stranger --decline --yes
olga invite Rita --withdraw
olga member edit Paul --dimensions staffing,leadership --role facilitator --yes
olga member add Sam --dimensions staffing
olga answer S1 3 --for Sam --note "to be withdrawn"
olga answer S1 --for Sam --erase-note --yes
olga member remove Sam --with-answers --yes
olga member erase Sam --yes
olga review end --yes
olga answer S2 3
olga send --yes

# Paul's finish is late work.
send olga Paul
as Paul review finish --yes
olga member edit Paul --role respondent --yes
send Paul olga
olga resolve Paul --yes
olga review sign --ask Olga
olga review sign --note Agreed
olga review correct --reason "A slip"
olga review correct --discard --yes
olga review open Trial
olga review delete Trial

# A device is restored with the code, approved and revoked.
olga export before.muster-bundle
as spare restore before.muster-bundle --code first-code.txt --me Olga --device test-spare --yes
send spare olga
olga resolve test-spare --yes
olga member remove --device test-spare --yes

# Two owners take rights from each other.
olga member edit Paul --role owner --yes
send olga Paul
as Paul member edit Olga --role respondent --yes
olga member remove Paul --yes
send Paul olga
olga resolve owners --decline --yes
olga org recovery-code out/operations-code.txt --yes
olga export out/operations.muster-bundle

# A consultant's engagement, with a signed report and an update.
nora() { as nora "$@"; }
nora init Engagement --me Nora --review Audit --device test-nora
nora org recovery-code out/engagement-code.txt
printf 'question,level\n' > levels.csv
printf '%s,3\n' L{1..9} S{1..9} P{1..10} T{1..10} M{1..8} >> levels.csv
nora import levels.csv --yes
nora send --yes
nora review end --yes
nora check T5 1 --tested "The tape was blank." --file minutes.txt
nora check T5 4 --also --document "The restore log is complete."
nora finding add "The yard has no fence" --severity low --observed "Seen from the road."
nora finding edit 2 --state accepted --reason "The yard is sold in June." --until 2026-06-30
printf '# Scope of our visit\n\nTwo days at the mill.\n' > sections.md
nora review edit --sections sections.md
nora action add "Replace the tapes" --finding 1 --owner Nora --due 2026-03-31
nora review finish --yes
nora finding edit T5 --state fixed --retest 4 --seen "The new tape restores."
nora report update.md --full
nora export out/engagement.muster-bundle

# The demo has routines, and a review that is old enough to stay unread.
DONT_FAKE_MONOTONIC=1 faketime -m -f "$offset" "$program" demo --dir demo --no-window
as demo/mara org recovery-code out/demo-code.txt --yes
as demo/mara export out/demo.muster-bundle

# Lock files, diagnostics and empty folders are no data.
rm -rf out/data/workspaces/*/log.sqlite-shm out/data/diagnostics*.log
find out -empty -delete
sed -i '1a # TEST KEY. It is published with the source of Muster, and protects nothing.' out/data/workspaces/*/key
echo '# TEST CODE. It is published with the source of Muster, and protects nothing.' | tee -a out/{recovery,handover,operations,engagement,demo}-code.txt
rm -rf "$golden"
cp -r out "$golden"
echo "wrote tests/golden/$version"
