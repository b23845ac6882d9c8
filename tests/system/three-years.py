#!/usr/bin/env python3
"""Three years of one company, played with the program and a moving clock.

The story begins with an empty data folder. It keeps its own books of answers, decisions, checks and actions, and
holds each board summary against them. At the end, all devices must agree, all signatures hold, and
all signed pages read as they did. A failed command ends the story; after a wrong statement it goes on, and fails last.
"""

import argparse
import csv
import difflib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from fractions import Fraction
from pathlib import Path
from statistics import mean, median

REPOSITORY = Path(__file__).resolve().parents[2]
SIZES = {"L": 9, "S": 9, "P": 10, "T": 10, "M": 8}
QUESTIONS = [f"{letter}{number + 1}" for letter, size in SIZES.items() for number in range(size)]
ESSENTIALS = {"P4", "P6", "T5", "T6", "T8"}


# The story


def the_first_review():
    """Ana, a consultant, runs the first review with Ben and a guest, and opens the second."""
    turn_to("2026-01-15")
    ana("init Harbour --me Ana --device laptop-ana --review First")
    Path("Share").mkdir()
    ana("folder add Share")
    join(ben, "--dimensions staffing")
    ana("member add Jana --dimensions staffing")
    ben("answer S2 --dont-know")
    answer(ben, {"S1": 2})
    ana("answer S3 --na", "no own staff")
    ana("answer S1 4 --basis tested --date 2026-01-10 --note", "named in writing")
    Path("minutes.txt").write_text("Minutes of a test.\n")
    ana("answer S1 --evidence minutes.txt")
    books.answers["Ana"] = {"S1": 4}
    answer(ana, {it: int(it[1:]) % 3 + 2 for it in QUESTIONS if it != "S3"} | {"S1": 4, "S2": 3})
    interview(ana, "Jana", {"S2": 2})
    ana("review end --yes")
    agree(ana, "S1", 3, "A deputy is missing.")
    ana("review edit --target staffing=4")
    ana("review edit --summary", "Staffing comes first.")
    ana("action add --about S1 --owner Ben --due 2026-06-30", "Name a deputy")
    books.actions["Name a deputy"] = Action("2026-06-30")
    finish(ana, "First")

    turn_to("2026-01-16")
    open_review(ana, "Second", "--blind --assign me=all --assign Ben=staffing --assign Jana=staffing")
    answer(ana, {"S2": 4}, send=False)
    answer(ben, {"S1": 5}, send=False)
    ana("ask Jana --address jana@example.org --out first-drafts")
    ana("import --via mail --for Jana", sheet("Jana", {"S1": 3, "S2": 2}))
    join(dora, "--role facilitator --dimensions processes,technology")
    # Omar sits on the board, and won't open Muster again for three years.
    join(omar, "--role observer")

    for question in "T3", "S6":  # They aren't among the worst gaps, so Muster proposed no finding.
        ana("finding add --review First --about", question)
    plan(ana, "P6", "Write the incident plan", "Dora", "2026-03-31", 2000, "--review First")
    plan(ana, "T3", "Buy an alerting service", "Quayside IT", "2026-03-31", 9000, "--review First")
    plan(ana, "S6", "Set up a night rota", "Ben", "2026-10-31", 12000, "--review First")

    turn_to("2026-04-15")
    close(dora, "Write the incident plan")
    ana.window("add-routine", "Restore")
    ben.window("comment-on-action", "Set up a night rota", "The works council has to agree.")
    ana.window("ask-ben-for-status", "request.txt")
    ana("action edit --due 2026-12-15", "Set up a night rota")
    books.actions["Set up a night rota"].due = "2026-12-15"
    says(hand_out_update(ana, "First"), "15 Dec", "delayed 6 weeks")


def the_consultant_tests():
    """Ana interviews and tests for the second review. The backup is worse than everybody says."""
    turn_to("2026-07-14")
    close(ana, "Name a deputy")
    answer(ana, books.signed["First"].answers["Ana"] | {"S2": 4, "S3": 3, "P6": 3})
    answer(ben, dimension("S", 3) | {"S1": 5, "S6": 2, "S9": 2})
    answer(dora, dimension("P", 3) | dimension("T", 3) | {"T3": 2, "T5": 4})
    interview(ana, "Jana", {"S6": 2, "S9": 2}, note=TOLD_TO_ANA)
    ana("review end --yes")
    ben.window("comment-on-question", "staffing.roles", "Our deputy began in June.")
    agree(ana, "S1", 4, "The deputy is named.")
    check(ana, "T5", 1, "The order database could not be restored.")
    plan(ana, "T5", "Repair the backup", "Dora", "2026-09-30", 4000)
    page = finish(ana, "Second", also_signed_by=dora)
    says(page, "Tested by Ana on 14 July 2026", "Incident response plan")
    says(page, "A change in which questions were rated, with little or no effect", "Agreements and checks: −0.1 (1 question lower).")


def the_consultant_hands_over():
    """Dora takes over, and removes Ana. The interview notes don't come with the job."""
    turn_to("2026-08-03")
    says(ana.notes("Second"), TOLD_TO_ANA, "recorded by Ana, given on 14 July 2026")
    ana("org recovery-code old-code.txt")
    ana("member hand-over Dora --notes erase --yes")
    write_down_code(dora("member remove Ana --yes"), "code.txt")
    omits(dora.notes("Second"), TOLD_TO_ANA)
    Path("Backup").mkdir()
    dora("folder add Backup --backup")
    says(ana("action add", "Hire Ana again"), "no longer reaches others")

    turn_to("2026-10-15")
    close(dora, "Repair the backup")
    close(dora, "Buy an alerting service")
    dora.window("complete-routine", "Restore", "9")
    says(hand_out_update(dora, "Second"), "9 hours to restore in October")


def a_review_is_corrected():
    """Dora's first review has a slip of the finger, which she finds after the board has seen the page."""
    turn_to("2027-01-14")
    open_review(dora, "Third", "--assign me=all --assign Ben=staffing --assign Jana=staffing")
    answer(dora, dimension("L", 3) | dimension("S", 3) | dimension("M", 2) | last("Dora") | {"S1": 4, "T3": 4})
    answer(ben, last("Ben"))
    interview(dora, "Jana", last("Jana"), note=TOLD_TO_DORA)
    dora("review end --yes")
    # Dora's first answer to S1 has ended the earlier agreement.
    agree(dora, "S1", 4, "The deputy is still named.")
    check(dora, "T8", 1, "Every account has a second factor.")
    finish(dora, "Third")

    turn_to("2027-02-02")
    dora("review correct --reason", "A test was entered with the wrong level.")
    check(dora, "T8", 4, "Every account has a second factor.", day="2027-01-14")
    dora("finding delete T8 --reason", "The test was entered with the wrong level.")
    page = finish(dora, "Third")
    says(page, "Version 2", "entered with the wrong level")
    says(page, "Assessed by Dora: 1 question tested, answers from 3 people; 1 check from before this review")
    plan(dora, "S9", "Audit the guards", "Jana", "2027-09-30", 1500)

    turn_to("2027-04-15")
    dora.window("complete-routine", "Restore", "6")
    says(hand_out_update(dora, "Third"), "Corrected on 2 February", "6 hours to restore in April, was 9 hours")


def a_laptop_is_lost():
    """Dora leaves her laptop on a train in the middle of a blind review. Ana's test is over a year old, and stands."""
    turn_to("2027-07-15")
    close(ben, "Set up a night rota")
    open_review(dora, "Fourth")
    answer(ben, last("Ben") | {"S6": 4})
    interview(dora, "Jana", last("Jana") | {"S6": 4}, note=TOLD_TO_DORA)
    answer(dora, last("Dora") | {"S6": 4}, send=False)

    turn_to("2027-07-20")
    shutil.move("dora", "thief")
    says(dora("restore Backup --code old-code.txt", code=1), "doesn’t open this backup")
    dora("restore Backup --code code.txt --me Dora --device spare")
    dora("folder add Share")
    dora("member remove --device laptop-dora --yes")
    # The thief can't reach the folders at first, and so doesn't know that the device is revoked.
    for folder in "Share", "Backup":
        os.rename(folder, f"{folder}.away")
    thief("answer L1 1")
    thief("action add", "Pay the thief")
    for folder in "Share", "Backup":
        os.rename(f"{folder}.away", folder)
    thief("folder list")
    dora("send --yes")
    dora("review end --yes")
    page = finish(dora, "Fourth", also_signed_by=ben)
    omits(page, "Evidence changed or expired")
    says(page, "Self-assessment by 3 people; 2 checks from before this review", "We checked 2 ratings before this review.")


def the_folder_moves():
    """The company moves to another provider. Ben goes on writing to the old folder, and loses nothing."""
    turn_to("2027-10-14")
    shutil.copytree("Share", "Cloud")
    dora("folder add --replace Share Cloud")
    says(ben("action edit --status in-progress", "Set up a night rota"), "has moved", "Cloud")
    ben("folder add Cloud")
    shutil.rmtree("Share")
    says(dora("action list"), "Set up a night rota")
    turn_to("2027-10-15")
    dora.window("ask-ben-for-status", "request.txt")
    close(dora, "Set up a night rota")
    hand_out_update(dora, "Fourth")


def three_more_answer_a_form():
    """Three colleagues without Muster answer the company's form. They see Measurement in a better light."""
    turn_to("2028-01-10")
    open_review(dora, "Fifth")
    for name in FORM:
        dora("member add --dimensions measurement", name)
    dora("ask --form google --out form.gs", *FORM)
    says(dora("ask --link https://forms.example.org/5 --text", *FORM), "https://forms.example.org/5")
    *early, late = FORM
    responses = [fill_in_form(name) for name in early]
    dora("import", export_form(responses))

    turn_to("2028-01-13")
    dora("import", export_form([*responses, fill_in_form(late)]))
    answer(dora, last("Dora"))
    answer(ben, last("Ben"))
    interview(dora, "Jana", last("Jana"))
    dora("review end --yes")
    page = finish(dora, "Fifth")
    says(page, "when other people answered", "8 are higher", "A change in who answered: +0.2.")
    omits(page, "Changed answers")


def a_person_is_erased():
    """Jana leaves and asks to be erased. Her levels still count, but her name and words go."""
    turn_to("2028-03-01")
    says(dora.notes("Third"), "Jana", TOLD_TO_DORA)
    dora("member erase Jana --yes")
    for signed in books.signed.values():
        signed.page = signed.page.replace("Jana", "Former participant")

    turn_to("2028-07-14")
    close(dora, "Audit the guards", "dropped")
    plan(dora, "S9", "Change the guard service", "Ben", "2029-03-31", 6000)
    omits(hand_out_update(dora, "Fifth"), "Jana", "no action is done yet")
    says(dora("report -"), "Overdue routines")


def a_new_edition():
    """After a year without a review, the framework drops one question and gains another."""
    turn_to("2029-01-15")
    dora("framework export five-dimensions edition.json")
    pack = json.loads(read("edition.json")) | {"version": "2"}
    technology = pack["nodes"][3]["children"]
    old = next(it for it in technology if it["ref"] == "T7")
    technology[technology.index(old)] = {
        "id": "technology.drones",
        "ref": "T12",
        "kind": "question",
        "assessable": True,
        "scale": "level",
        "title": {"en": "Drones", "de": "Drohnen"},
        "text": {"en": "Do you notice drones?", "de": "Bemerken Sie Drohnen?"},
    }
    pack["mappings"] = [it for it in pack["mappings"] if it["node"] != old["id"]]
    next(it for it in pack["measures"] if it["id"] == "important")["where"]["ids"].remove(old["id"])
    Path("edition.json").write_text(json.dumps(pack))
    dora("review open Sixth --framework edition.json")
    books.answers = {}

    kept = {question: level for question, level in last("Dora").items() if question != "T7"}
    answer(dora, kept | dimension("L", 4) | {"T12": 1})
    answer(ben, last("Ben"))
    for name in FORM:
        interview(dora, name, last(name))
    dora("review end --yes")
    check(dora, "T5", 4, "The order database was back in five hours.")
    dora("finding edit T5 --state fixed")
    page = finish(dora, "Sixth", also_signed_by=ben)
    says(page, "has risen", "Changed answers: +0.2 (9 questions higher)", "Fixed since")
    says(page, "Drones")
    listed = dora.json("finding list --review Sixth")
    findings = {it["title"]: it for it in listed["findings"] + listed["earlier_findings"]}
    same(findings["Backup and restore"]["state"], "fixed", "Ana's finding")
    work = [it["title"] for it in findings["Reaching people in danger"]["actions"]]
    same(work, ["Buy an alerting service"], "the work on an old finding")


def everything_holds():
    """Omar opens Muster again, and the backup is tried on an empty computer. All see the same six reviews."""
    turn_to("2029-02-01")
    omar("folder add Cloud")
    drill("restore Backup --code code.txt --me Dora --device drill")
    for device in dora, ben, omar, drill:
        verified = device.json("verify")
        same((verified["ok"], verified["problems"]), (True, []), f"the data of {device}")
        same(verified["report"]["signatures"], books.signatures, f"the signatures on {device}")
        actions = {it["title"]: it["status"] for it in device.json("action list --all")["actions"]}
        same(actions, {title: it.state for title, it in books.actions.items()}, f"the plan on {device}")
        reread_pages(device)
        device.window("save-comments", "comments.txt")
        says(read("comments.txt"), "Ben: Our deputy began in June.", "Ben: The works council has to agree.")
        (routine,) = device.json("finding list")["routines"]
        same([it["figure"]["value"] for it in routine["history"]], ["9 hours", "6 hours"], f"the routine on {device}")
        omits(device.notes("Third"), "Jana", TOLD_TO_DORA)
    omits(drill.notes("Second") + drill.record("First"), "Jana", TOLD_TO_ANA)
    for file, issuer in books.handed_out.items():
        reader("verify --from", issuer, file)
    for outsider, unseen in (ana, "Third"), (thief, "Fifth"):
        says(outsider("folder add Cloud"), "this device was removed")
        omits(outsider("review list"), unseen, "Sixth")


CHAPTERS = [
    the_first_review,
    the_consultant_tests,
    the_consultant_hands_over,
    a_review_is_corrected,
    a_laptop_is_lost,
    the_folder_moves,
    three_more_answer_a_form,
    a_person_is_erased,
    a_new_edition,
    everything_holds,
]
TOLD_TO_ANA = "My manager never picks up at night"
TOLD_TO_DORA = "I am thinking of leaving"
FORM = {
    name: {it: level for it in QUESTIONS if it[0] == "M"}
    for name, level in [("Emil Roth", 3), ("Fay Okafor", 3), ("Gül Aydın", 4)]
}


# The story's own books


@dataclass
class Action:
    due: str
    cost: int = 0
    state: str = "open"


@dataclass
class Signed:
    answers: dict
    ratings: dict
    closed_actions: set
    fingerprint: str
    page: str


@dataclass
class Books:
    now: datetime = None
    answers: dict = field(default_factory=dict)  # person: {question: level}, in the current review
    decisions: dict = field(default_factory=dict)  # question: level
    checks: dict = field(default_factory=dict)  # question: level
    actions: dict = field(default_factory=dict)  # title: Action
    signed: dict = field(default_factory=dict)  # title: Signed
    handed_out: dict = field(default_factory=dict)  # file: issuer code
    signatures: int = 0
    failures: int = 0


books = Books()


def ratings():
    """A check outranks a decision, and a decision outranks the median of the answers."""
    sheets = books.answers.values()
    medians = {it: median(Fraction(sheet[it]) for sheet in sheets if it in sheet) for it in set().union(*sheets)}
    return medians | books.decisions | books.checks


def scores(levels):
    return [mean(Fraction(level) for it, level in levels.items() if it[0] == letter) for letter in SIZES]


def tier(levels):
    """The company never records an exercise, so it can't be Optimized."""
    limit, (lowest, second) = Fraction("2.6"), sorted(scores(levels))[:2]
    has_scores = min(mean(scores(levels)), second) >= limit and lowest >= Fraction("1.6")
    return "Strategic" if has_scores and all(levels[it] >= 2 for it in ESSENTIALS) else "Early-Stage"


def rounded(score):
    return f"{int(score * 10) / 10:.1f}"


def overall(levels):
    return rounded(mean(scores(levels)))


def dimension(letter, level):
    return {it: level for it in QUESTIONS if it[0] == letter}


def last(person):
    return list(books.signed.values())[-1].answers[person]


# Steps, each taken in the program and in the books


def turn_to(day):
    books.now = datetime.fromisoformat(f"{day} 08:00+00:00")


def join(device, options):
    ana(f"invite {device.person} {options} --out {device}.muster-ticket")
    device(f"join {device}.muster-ticket --me {device.person} --device laptop-{device}")
    device(f"export {device}.muster-request")
    ana(f"member accept {device}.muster-request --yes")
    device(f"import {device}.muster-bundle")
    device("folder add Share")


def write_down_code(output, file):
    Path(file).write_text(re.search(r"(\w{4}-){6}\w{4}", output)[0])


def open_review(device, title, options=""):
    device(f"review open {title} {options}")
    books.answers = {}


def write_table(name, rows):
    with open(name, "w", newline="", encoding="utf-8") as file:
        csv.writer(file).writerows(rows)
    # Muster takes the day of the answers from the file, whose time faketime doesn't move.
    os.utime(name, (books.now.timestamp(),) * 2)
    return name


def sheet(person, levels, note=""):
    """Leaves out what the person has answered already, so that those answers have to last."""
    given = books.answers.setdefault(person, {})
    rows = [[it, level, note, "", ""] for it, level in levels.items() if given.get(it) != level]
    given.update(levels)
    return write_table("sheet.csv", [["question", "level", "note", "basis", "date"], *rows])


def answer(device, levels, send=True):
    device("import --for me", sheet(device.person, levels))
    if send:
        device("send --yes")


def interview(device, guest, levels, note=""):
    file = sheet(guest, levels, note)
    os.utime(file, ((books.now - timedelta(days=1)).timestamp(),) * 2)  # --on outranks the file's day.
    device(f"import --via interview --on {books.now:%F} --for", guest, file)
    if guest not in FORM:  # Their answers are complete, and so count as sent.
        device("send --yes --for", guest)


def fill_in_form(name):
    """Answers the form that Muster wrote, and returns the response by column."""
    form = json.loads(read("form.gs").split("const CONTENT =")[1].rstrip(";\n"))
    response = {"Timestamp": f"{books.now:%F %T}", form["name"]: name, form["address"]: f"{name[0]}@example.org"}
    for question in form["sections"][0]["questions"]:
        level = FORM[name].get(re.match(r"\[(\w+)\]", question["title"])[1])
        response[question["title"]] = question["choices"][level - 1] if level else ""
        if question["comment"]:
            response[question["comment"]] = ""
    books.answers[name] = FORM[name]
    return response


def export_form(responses):
    return write_table("responses.csv", [responses[0].keys(), *(it.values() for it in responses)])


def agree(device, question, level, reason):
    device(f"agree {question} {level} --reason", reason)
    books.decisions[question] = level


def check(device, question, level, seen, day=None):
    day = date.fromisoformat(day) if day else books.now.date()
    retest = "--retest" if question in books.checks else ""
    device(f"check {question} {level} {retest} --date {day} --tested", seen)
    books.checks[question] = level


def plan(device, question, title, owner, due, cost, options=""):
    device(f"action add --finding {question} {options} --due {due}", title, "--owner", owner, "--cost", f"{cost} EUR")
    books.actions[title] = Action(due, cost)


def close(device, title, state="done"):
    device(f"action edit --status {state}", title)
    books.actions[title].state = state


def finish(device, title, also_signed_by=None):
    device("review finish --yes")
    books.signatures += 1
    if also_signed_by:
        device("review sign --ask", also_signed_by.person)
        also_signed_by("review sign --yes")
        books.signatures += 1
    return hand_out_page(device, title)


# The board's pages, held against the books


def hand_out(device, name, options):
    """Saves a PDF of one page, and returns its text."""
    file = reports / f"{books.now:%F}-{name}.pdf"
    device(f"report {options} --force", file)
    books.handed_out[file] = re.search(r"(\d{5}-){5}\d{5}", device("verify --my-code"))[0]
    text = subprocess.check_output(["pdftotext", "-raw", file, "-"], encoding="utf-8")
    same(text.count("\f"), 1, f"the pages of {file.name}")
    text = " ".join(text.split())
    omits(text, "Draft", TOLD_TO_ANA, TOLD_TO_DORA, *FORM)
    return text


def hand_out_page(device, title):
    levels = ratings()
    dimensions = scores(levels)
    result = device.json("result --review", title)
    same([Fraction(it["score"]) for it in result["dimensions"]], dimensions, f"the scores of {title}")
    page = hand_out(device, title.lower(), f"--review {title}")
    says(page, tier(levels), f"{overall(levels)} of 5", result["fingerprint"])
    says(page, f"{len(books.answers)} people answered")
    says(page, f"{len(levels)} questions are rated")
    failed = [it for it in result["page"]["essentials"] if it["is_met"] is False]
    same(len(failed), sum(levels[it] < 3 for it in ESSENTIALS), "essentials that fall short")
    page += device("report - --full --review", title)
    if earlier := [it for it in books.signed if it != title]:
        before = books.signed[earlier[-1]].ratings
        moves = [levels[it] - before[it] for it in levels if it in before]
        higher, lower = sum(it > 0 for it in moves), sum(it < 0 for it in moves)
        verb = "is" if higher == 1 else "are"
        says(page, f"Of {len(moves)} questions also rated in {earlier[-1]}, {higher} {verb} higher and {lower} lower")
        is_told = f"{earlier[-1]} used another edition of the framework" in page
        same(is_told, title == "Sixth", "the mention of another edition")
    closed = {name for name, it in books.actions.items() if it.state != "open"}
    books.signed[title] = Signed(books.answers, levels, closed, result["fingerprint"], device.page(title))
    return page


def hand_out_update(device, title):
    """Saves the page on a day between two reviews."""
    update = hand_out(device, "update", "")
    signed = books.signed[title]
    says(update, f"{overall(signed.ratings)} of 5", f"{len(signed.ratings)} questions are rated", signed.fingerprint)
    if any(it.state == "open" and date.fromisoformat(it.due) < books.now.date() for it in books.actions.values()):
        same("overdue" in update or "delayed" in update, True, "the mention of overdue actions")
    return update


def reread_pages(device):
    for title, signed in books.signed.items():
        changes = difflib.unified_diff(signed.page.splitlines(), device.page(title).splitlines(), n=0, lineterm="")
        if changes := "\n".join(changes):
            fail(f"the signed page of {title} reads differently on {device}:\n{changes}")


def fail(message):
    print(f"!! {books.now:%F}: {message}", file=sys.stderr)
    books.failures += 1


def same(found, expected, subject):
    if found != expected:
        fail(f"{subject}: {found}, but expected {expected}")


def says(text, *phrases):
    if missing := [it for it in phrases if it not in text]:
        fail(f"{missing} not found in:\n{text}")


def omits(text, *phrases):
    if found := [it for it in phrases if it in text]:
        fail(f"{found} found in:\n{text}")


# Running the program


class Device(str):
    """A computer, by the name of its data folder."""

    @property
    def person(self):
        return self.capitalize()

    def run(self, words, *arguments, code=0):
        """Runs a command, which takes a minute. `words` is split at spaces, and `code` is the expected exit code."""
        books.now += timedelta(minutes=1)
        command = [*words.split(), *map(str, arguments)]
        clock = ["faketime", "--exclude-monotonic", "-f", f"@{books.now:%F %T}"]
        done = subprocess.run(
            [*clock, program, "--offline", "--data-dir", self, *command],
            env={"PATH": os.environ["PATH"], "HOME": os.getcwd(), "TZ": "UTC", "MUSTER_LANGUAGE": "en"},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            timeout=300,
        )
        entry = f"{books.now:%F %R} {self}$ muster {' '.join(command)}\n{done.stdout}{done.stderr}"
        with open(reports / "commands.txt", "a", encoding="utf-8") as log:
            print(entry, file=log)
        if done.returncode != code:
            raise AssertionError(f"exit code {done.returncode}, but expected {code}:\n{entry}")
        return done

    def __call__(self, *command, code=0):
        done = self.run(*command, code=code)
        return done.stdout + done.stderr

    def window(self, *step):
        """Takes a step that the command line doesn't offer."""
        books.now += timedelta(minutes=1)
        subprocess.check_call([REPOSITORY / "tests/system/window-step.sh", f"@{books.now:%F %T}", self, *step])

    def json(self, *command):
        return json.loads(self.run(*command, "--json").stdout)

    def page(self, title):
        """Returns the parts of the page that were signed. Its headline later gains a month, so this takes the brief's."""
        result = self.json("result --review", title)
        page = result["page"]
        return "\n".join([result["brief"]["headline"], page["summary"], page["standing"]["score"]])

    def notes(self, title):
        return self("discuss S6 --review", title)

    def record(self, title):
        return self.run("export - --record --review", title).stdout


ana, ben, dora, omar, thief, drill, reader = map(Device, "ana ben dora omar thief drill reader".split())


def read(file):
    return Path(file).read_text(encoding="utf-8")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", nargs="?", type=Path, help="the program to try [default: build it]")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="for the PDFs, and all commands with their output")
    options = parser.parse_args()
    has_tools = shutil.which("faketime") and shutil.which("pdftotext")
    if not has_tools and subprocess.call([REPOSITORY / ".ci/packages.sh", "faketime", "poppler-utils"]):
        sys.exit("This check needs faketime and pdftotext.")
    if not options.program:
        subprocess.check_call(REPOSITORY / "tests/system/build.sh")
    program = (options.program or REPOSITORY / os.environ.get("CARGO_TARGET_DIR", "target") / "debug/muster").resolve()
    with tempfile.TemporaryDirectory() as place:
        reports = (options.keep or Path(place)).resolve()
        reports.mkdir(parents=True, exist_ok=True)
        (reports / "commands.txt").write_text("")
        os.chdir(place)
        for chapter in CHAPTERS:
            print("--", chapter.__doc__, flush=True)
            chapter()
    if books.failures:
        sys.exit(f"\n!! {books.failures} checks failed")
    print(f"four devices agree on {len(books.signed)} reviews with {books.signatures} valid signatures")
