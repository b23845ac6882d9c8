#!/usr/bin/env python3
"""A consultant's year with the program and a moving clock: a signed report in January, an update in April, a review in July.

In August, both earlier reports must print as they did on their days. Needs faketime and pdftotext.

usage: tests/system/signed-reports.py [PROGRAM [FOLDER]]     FOLDER keeps the files.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import zipfile
from datetime import datetime, timedelta
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[2]
QUESTIONS = [f"{letter}{n + 1}" for letter, size in {"L": 9, "S": 9, "P": 10, "T": 10, "M": 8}.items() for n in range(size)]
if len(sys.argv) < 2:
    subprocess.run(["cargo", "build", "--locked", "--quiet"], cwd=REPOSITORY, check=True)
PROGRAM = Path(sys.argv[1] if sys.argv[1:] else Path(os.environ.get("CARGO_TARGET_DIR", REPOSITORY / "target")) / "debug/muster").resolve()
now = datetime.min


def turn_to(day):
    global now
    now = datetime.fromisoformat(f"{day} 10:00")


def run(*args):
    global now
    now += timedelta(minutes=1)
    command = ["faketime", str(now), PROGRAM, "--offline", "--data-dir", "data", *map(str, args)]
    done = subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL)
    assert done.returncode == 0, f"{args}:\n{done.stdout}{done.stderr}"
    return done.stdout if "--json" in args else done.stdout + done.stderr


def says(text, *phrases, but_not=()):
    text = " ".join(text.split())
    for phrase in phrases:
        assert phrase in text, f"{phrase!r} is missing from:\n{text}"
    for phrase in but_not:
        assert phrase not in text, f"{phrase!r} is in:\n{text}"


def interview(exceptions):
    Path("sheet.csv").write_text("question,level\n" + "".join(f"{it},{exceptions.get(it, 3)}\n" for it in QUESTIONS))
    os.utime("sheet.csv", (now.timestamp(),) * 2)
    run("import", "sheet.csv", "--for", "Bo", "--via", "interview", "--accept", "--yes")


def save(name, *options):
    """Saves the board summary, the report and the slides, and returns their texts."""
    texts = []
    for file, kind in [(f"{name}-summary.pdf", []), (f"{name}-report.pdf", ["--full"])]:
        run("report", file, *kind, *options)
        texts.append(subprocess.run(["pdftotext", file, "-"], capture_output=True, text=True, check=True).stdout)
    run("report", f"{name}.pptx", *options)
    with zipfile.ZipFile(f"{name}.pptx") as slides:
        parts = [slides.read(it).decode() for it in slides.namelist() if re.search(r"[sS]lides/\w+\.xml$", it)]
    return [*texts, "\n".join(re.findall("<a:t>([^<]*)", "".join(parts)))]


def story():
    turn_to("2027-01-12")
    run("init", "Tarnbrook Care", "--me", "Mara Lind")
    run("member", "add", "Bo", "--dimensions", "all")
    run("member", "edit", "me", "--dimensions", "none")
    interview({"T6": 2, "S6": 2})
    Path("laundry-door.jpg").write_text("A photo")
    run("check", "T5", 1, "--tested", "The care records could not be restored.")
    run("check", "T9", 1, "--tested", "At 21:40 the laundry door was wedged open.", "--file", "laundry-door.jpg")
    turn_to("2027-01-13")
    run("check", "T5", 4, "--tested", "The payroll was restored in two hours.", "--also")
    run("review", "end", "--yes")
    run("finding", "edit", "T5", "--title", "Care records cannot be restored")
    run("finding", "edit", "T9", "--title", "Strangers can walk into the dementia unit")
    run("finding", "edit", "S6", "--state", "accepted", "--reason", "The night contract ends in June", "--until", "2027-06-30")
    run("finding", "edit", "S6", "--severity", "critical")
    run("action", "add", "Buy offline backups", "--finding", "T5", "--owner", "Carl Dunn", "--due", "2027-03-31", "--cost", "8000 GBP")
    run("action", "add", "Alarm every outside door", "--finding", "T9", "--owner", "Bo", "--due", "2027-02-28", "--cost", "11000 GBP")
    run("review", "edit", "--summary", "Residents are at risk at night.", "--decision", "Approve the door alarms.")
    turn_to("2027-01-27")
    run("review", "finish", "--yes")
    signed = save("january")
    for text in signed:
        says(text, "Signed on 27 January 2027", "Residents are at risk", "Approve the door alarms", "Carl Dunn", but_not=["Update of"])
    turn_to("2027-02-28")
    says(run("report", "-"), "Signed on 27 January")
    turn_to("2027-03-01")
    says(run("report", "-"), "Update of 1 March 2027", "overdue")

    turn_to("2027-04-14")
    run("finding", "edit", "T9", "--state", "fixed", "--retest", 3, "--seen", "All 23 doors were shut and alarmed.")
    run("action", "edit", "Buy offline", "--due", "2027-06-30", "--cost", "12000 GBP")
    run("finding", "delete", "T6", "--reason", "The supplier showed that updates are automatic")
    run("review", "edit", "--summary", "The doors are safe now.", "--decision", "Approve the higher cost of backups.")
    update = save("april")
    for text in update:
        says(text, "Update of 14 April 2027", "not signed", "The doors are safe", "dementia unit”, retested", "Withdrawn since signing", but_not=["Signed on 27"])

    turn_to("2027-07-12")
    run("review", "open")
    interview({"T7": 1, "S6": 2, "T5": 3})
    run("review", "end", "--yes")
    says(run("discuss"), "ended on 30 June")
    run("finding", "edit", "T5", "--state", "fixed", "--retest", 3, "--seen", "The care records came back in a day.")
    run("review", "edit", "--summary", "The network is flat.")
    turn_to("2027-07-19")
    run("review", "finish", "--yes")
    for text in save("july"):
        says(text, "Signed on 19 July 2027", "The network is flat", "Withdrawn since signing", "no longer accepted", but_not=["Residents are at risk"])

    turn_to("2027-08-20")
    listed = [(it["day"], it["kind"]) for it in json.loads(run("report", "--list", "--json"))["reports"]]
    assert listed == [("2027-07-19", "signed"), ("2027-04-14", "update"), ("2027-01-27", "signed")], listed
    assert save("january-again", "--review", "2027 H1") == signed
    assert save("april-again", "--review", "2027 H1", "--update", 1) == update
    says(run("verify"), "All is well")


with tempfile.TemporaryDirectory() as home:
    os.environ.update(HOME=home, MUSTER_LANGUAGE="en", MUSTER_NO_PUBLIC_RELAYS="1", TZ="UTC")
    os.chdir(sys.argv[2] if sys.argv[2:] else home)
    story()
print("The signed report and its update print again.")
