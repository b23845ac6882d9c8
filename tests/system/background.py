"""Three cities through two reviews, a year in which only notifications open a window, and two laptops that are never awake
together. No two windows are open together, and
laptops restart through their login entries.

The windows are operated by the names of their controls, as with a screen reader. tests/system/background.sh runs this.
"""
import datetime
import glob
import json
import os
import random
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from contextlib import contextmanager, suppress
from pathlib import Path

from gi.repository import GLib

PLACE = Path(sys.argv[2])
PROGRAM = PLACE / "my programs/muster"
BEGAN = time.monotonic()
QUESTIONS = 46
QUIET = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
day = 0
expected = []


def say(text):
    print(f"-- {text} ({time.monotonic() - BEGAN:.0f} s)", flush=True)


def picture(name):
    subprocess.run(["import", "-window", "root", f".ci/out/background-{name}.png"], check=True)


def eventually(expected, condition):
    deadline = time.monotonic() + 180
    while not (value := condition()):
        if time.monotonic() > deadline:
            picture("failure")
            sys.exit(f"!! this never became true: {expected}\n{list(widgets())}")
        time.sleep(0.2)
    return value


def widgets():
    """Returns the widgets of the open window by their names, or none if it is just changing."""
    def walk(node):
        for child in filter(None, node):
            yield child.name, child
            yield from walk(child)
    with suppress(GLib.Error, IndexError, ValueError):
        # A control takes the place of the label with its name.
        return dict(sorted(walk(pyatspi.Registry.getDesktop(0)), key=lambda it: it[1].getState().contains(pyatspi.STATE_FOCUSABLE)))
    return {}


def sees(text):
    return eventually(text, lambda: next((it for it in widgets() if text in it), None))


def xdotool(*arguments):
    subprocess.run(["xdotool", *arguments], check=True, timeout=180)


def click(*names):
    def press(name):
        with suppress(GLib.Error, KeyError, NotImplementedError):
            control = widgets()[name]
            return control.getState().contains(pyatspi.STATE_ENABLED) and control.queryAction().doAction(0)
    for name in names:
        eventually(name, lambda: press(name))
        time.sleep(1)


def type_into(field, text):
    eventually(field, lambda: widgets().get(field)).queryComponent().grabFocus()
    time.sleep(1)
    xdotool("type", text.replace("\n", "\r"))


def answer_all(level):
    sees("Next")
    while True:
        shown = eventually("a question", widgets)
        click(*[it for it in shown if it.startswith(f"{level} · ")][:1])
        if "Next" not in shown:
            return
        click("Next")


def change_all(level):
    """Goes down the rows of a later review, and chooses `level` until no answer is as last time."""
    sees("What has changed since")
    # A busy machine takes minutes for all rows, so the limit is the number of questions, and not a time.
    for _ in range(QUESTIONS):
        xdotool("key", "Down")
        time.sleep(1)
        click(*[it for it in widgets() if it.startswith(f"{level} · ")][:1])
        if any(" changed, 0 as in " in it for it in widgets()):
            return
    sees(" changed, 0 as in ")


class Laptop:
    def __init__(self, name):
        self.namespace = f"{sys.argv[3]}-{name}"
        self.home = PLACE / name
        self.login_entry = self.home / ".config/autostart/Muster.desktop"
        self.home.mkdir()
        self.clock_error = 0

    def start(self, command, **options):
        variables = [
            f"HOME={self.home}", f"PATH={PROGRAM.parent}:{os.environ['PATH']}", "MUSTER_LANGUAGE=en",
            f"LD_PRELOAD={glob.glob('/usr/lib/*/faketime/libfaketimeMT.so.1')[0]}",
            f"FAKETIME={day + self.clock_error:+}d", "FAKETIME_DONT_FAKE_MONOTONIC=1", "NO_FAKE_STAT=1",
        ]
        unset = ["-u", "XDG_DATA_HOME", "-u", "MUSTER_DATA_DIR"]
        return subprocess.Popen(["ip", "netns", "exec", self.namespace, "env", *unset, *variables, *command], **options)

    def read(self, *arguments):
        """Runs a command that can't sync, and returns its output."""
        command = self.start([PROGRAM, "--offline", *arguments], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        return command.communicate()[0]

    def run(self, *arguments):
        """Runs a command that has to succeed, and returns all that it printed."""
        command = self.start([PROGRAM, *arguments], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        said = command.communicate()[0]
        assert command.returncode == 0, (arguments, said)
        return said

    def processes(self):
        return [int(it) for it in subprocess.check_output(["ip", "netns", "pids", self.namespace]).split()]

    def cut_power(self):
        # A process may start another before it is killed.
        while pids := self.processes():
            for pid in pids:
                with suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)

    def log_in(self):
        if self.login_entry.exists():
            self.start(shlex.split(re.search("^Exec=(.*)", self.login_entry.read_text(), re.MULTILINE)[1]), **QUIET)

    def has_nothing_left(self):
        return not self.processes() and not self.login_entry.exists()

    @contextmanager
    def window(self, *files):
        process = self.start([PROGRAM, *files], **QUIET)
        xdotool("search", "--sync", "--onlyvisible", "--name", "^Muster$", "windowfocus", "--sync")
        yield process
        xdotool("key", "ctrl+q")
        eventually("the window closes", lambda: process.poll() is not None)


def night(days=1, then=()):
    """Switches all laptops off. After `days`, the users of `then` log in."""
    global day
    for laptop in team:
        laptop.cut_power()
    day += days
    for laptop in then:
        laptop.log_in()


def finish_review(answer, tier):
    night(then=team)
    for laptop in ben, cleo:
        eventually("the answers arrive", lambda: "Ana has your answers" in laptop.read("status"))
    night(then=[ana])
    with ana.window():
        click("Start answering")
        answer()
        click("Finish", "End collecting")
        sees("Done: 3 of 3.")
        click("End now", "Finish review", "Sign and finish")
        sees("Start the next review")
    night(then=team)
    for laptop in team:
        eventually("the result arrives", lambda: "Signed by 1 person" in laptop.read("result"))
    assert len({json.loads(it.read("result", "--json"))["fingerprint"] for it in team}) == 1
    for laptop in team:
        night(0)
        with laptop.window():
            sees(tier)
            sees("Signed on")


def invite():
    with ana.window():
        click("Assess with others", "Start review", "Add people")
        type_into("Paste names and addresses", "Ben <ben@example.com>\nCleo <cleo@example.com>")
        type_into("Organisation", "Harbour")
        type_into("Your name", "Ana")
        click("IT: Ben", "HR: Cleo")
        sees("Keep syncing after I close the window")
        picture("consent")
        click("Add 2 people")
        click("Copy")
        sees("Continue")
        click("Continue")
        for name in "Ben", "Cleo":
            click(f"Write email: {name}")
            eventually("the email", (PLACE / f"{name}.eml").exists)
        click("Done")


def first_review():
    invite()
    for laptop, name in (ben, "Ben"), (cleo, "Cleo"):
        night()
        with laptop.window(PLACE / f"{name}.eml"):
            sees("Ana asks for your view")
            picture("invitation")
            click(f"I am {name}")
            answer_all(2)
            click("Send my answers")
            sees("You can close this window")
            picture("sent")
    finish_review(lambda: answer_all(2), "Early-Stage")


def second_review():
    with ana.window():
        click("Start the next review: Harbour", "Ask 2 people", "Email to Ben", "Email to Cleo")
        click("I have sent these 2 emails")
    for laptop in ben, cleo:
        night(then=[ana])
        with laptop.window():
            sees("What has changed since")
            ana.cut_power()
            change_all(3)
            click("Send my answers")
            sees("You can close this window")
    finish_review(lambda: change_all(3), "Strategic")


def open_and_close(times):
    """Ana plans an action in each round, which has to reach Ben, whatever is killed."""
    night(then=[ana, ben])
    chance = random.Random(1)
    for number in range(times):
        ana.read("action", "add", f"Round {number}")
        ending = chance.choice(["close", "close", "kill the window", "kill all", "kill at the start"])
        if ending == "kill at the start":
            window = ana.start([PROGRAM], **QUIET)
            time.sleep(chance.random())
            window.kill()
            window.wait()
        else:
            with ana.window() as window:
                time.sleep(chance.random())
                if ending == "kill the window":
                    window.kill()
                elif ending == "kill all":
                    ana.cut_power()
                    ana.log_in()
        eventually(f"one process after round {number} ({ending})", lambda: len(ana.processes()) == 1)
    eventually("Ben has every action", lambda: len(set(re.findall(r"Round \d+", ben.read("action", "list")))) == times)
    assert ana.start([PROGRAM, "verify"], **QUIET).wait() == 0


def update_and_remove():
    before = ana.processes()
    PROGRAM.unlink()
    shutil.copy(sys.argv[1], PROGRAM)
    eventually("the new program takes over", lambda: len(now := ana.processes()) == 1 and now != before)
    with ben.window():
        click("Open settings")
        picture("settings")
        click("Keep syncing after I close the window")
    eventually("nothing is left once it is off", ben.has_nothing_left)
    PROGRAM.unlink()
    eventually("nothing is left of a removed program", ana.has_nothing_left)


def notifications():
    """Returns the headlines that the notification service has shown, the oldest first."""
    return re.findall(r"^\tsummary: '(.*)'$", (PLACE / "notifications").read_text(), re.MULTILINE)


def click_notification(laptop, headline, count):
    """Waits for the notification, which has to be the `count`th of the story. Its click opens the window."""
    eventually(headline, lambda: len(notifications()) >= count)
    assert notifications()[count - 1:] == [headline], notifications()
    picture(f"notification-{count}")
    subprocess.run(["dunstctl", "action"], check=True)
    subprocess.run(["dunstctl", "close-all"], check=True)
    xdotool("search", "--sync", "--onlyvisible", "--name", "^Muster$", "windowfocus", "--sync")


def close_window(laptop):
    xdotool("key", "ctrl+q")
    eventually("the window closes", lambda: len(laptop.processes()) == 1)


def route(laptop, action):
    """Cuts the laptop off from the internet with "add", and reconnects it with "delete"."""
    subprocess.run(["ip", "-n", f"{laptop.namespace}-router", "route", action, "blackhole", "203.0.113.0/29"], check=True)


def says_everywhere(laptop, sentence):
    """The terminal, `doctor` and the window give the same status."""
    for command in "status", "doctor":
        said = laptop.start([PROGRAM, command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).communicate()[0]
        assert sentence in said, said
    with laptop.window():
        sees(sentence)


def never_awake_together():
    invite()
    night()
    with ben.window(PLACE / "Ben.eml"):
        click("I am Ben")
        answer_all(2)
        click("Send my answers")
        sees("You can close this window")
    route(ben, "add")
    says_everywhere(ben, "can't reach Ana from this network")
    route(ben, "delete")
    says_everywhere(ben, "will be delivered")
    night(then=[ana])
    night(then=[ben])
    click_notification(ben, "Your answers haven't been delivered", 1)
    picture("stuck")
    before = set(PLACE.glob("*.eml"))
    click("Email my answers to Ana", "Open the draft for Ana")
    email = eventually("his email", lambda: set(PLACE.glob("*.eml")) - before).pop()
    click("I have sent this email")
    sees("Emailed to Ana")
    close_window(ben)
    night()
    with ana.window(email):
        sees("Their answers have arrived and count")
    with cleo.window(PLACE / "Cleo.eml"):
        click("I am Cleo")
        answer_all(2)
        click("Send my answers")
        sees("Ana has your answers")
    click_notification(ana, "Everyone has answered", 2)
    click("Start answering")
    answer_all(2)
    click("Finish", "End collecting")
    sees("Done: 3 of 3.")
    click("End now", "Finish review", "Sign and finish")
    close_window(ana)
    night(then=team)
    ana.read("review", "open", "Second review")
    eventually("both are told of their questions", lambda: len(notifications()) >= 4)
    night(then=team)
    # Longer than a notification waits for sync.
    time.sleep(40)
    assert notifications()[2:] == ["A review has questions for you"] * 2, notifications()


def answer_and_send(laptop, level):
    """Answers every question in the terminal."""
    sheet = laptop.home / "answers.csv"
    references = [it["reference"] for it in json.loads(laptop.read("questions", "--json"))["questions"]]
    sheet.write_text("question,level\n" + "".join(f"{it},{level}\n" for it in references))
    laptop.run("import", sheet, "--accept", "--for", "me", "--yes")
    laptop.run("send")


def join(laptop, name, *options):
    ticket = PLACE / f"{name}-{day}.muster-ticket"
    ana.run("invite", name, *options, "--out", ticket)
    laptop.run("join", ticket, "--device", f"{name}-{day}")
    laptop.run("config", "background", "on")


def expect_notifications(*headlines):
    """Waits for these to be the next ones, in any order. Returns the number of all so far."""
    global expected
    expected += headlines
    eventually(headlines, lambda: len(notifications()) >= len(expected))
    assert sorted(notifications()) == sorted(expected), notifications()
    return len(expected)


def follow_notification(laptop, headline):
    click_notification(laptop, headline, expect_notifications(headline))


def a_year():
    questions, everyone = "A review has questions for you", "Everyone has answered"
    ana.run("init", "Harbour", "--me", "Ana")
    ana.run("org", "recovery-code", PLACE / "code.txt")
    ana.run("config", "sync", "public", "--yes")
    ana.run("config", "background", "on")
    for laptop, name, area in (ben, "Ben", "it"), (cleo, "Cleo", "hr"):
        join(laptop, name, "--area", area)
        answer_and_send(laptop, 1)
    expect_notifications(everyone)
    answer_and_send(ana, 2)
    ana.run("review", "end", "--yes")
    due = datetime.date.today() + datetime.timedelta(days=66)
    ana.run("action", "add", "Test a full restore", "--finding", "1", "--owner", "Ben", "--due", str(due))
    ana.run("review", "finish", "--yes")
    eventually("Ben has his action", lambda: "full restore" in ben.read("action", "list"))
    subprocess.run(["dunstctl", "close-all"], check=True)

    say("February: Ben's laptop starts with a wrong clock")
    ben.clock_error = -400
    night(30, then=team)
    time.sleep(10)
    ben.clock_error = 0
    say("March: his action is due, and he ticks it")
    night(36, then=team)
    follow_notification(ben, "One of your actions is due")
    sees("Test a full restore")
    picture("action-due")
    click(next(it for it in widgets() if it.startswith("Done: ")))
    close_window(ben)
    eventually("the tick arrives", lambda: "Reported done" in ana.read("report", "-"))
    say("April: the board reads it")
    night(30, then=[ana])
    page = ana.read("report", "-")
    assert "Reported done" in page and "overdue" not in page, page

    say("July: the next review, and Cleo has a new laptop")
    night(0)
    shutil.rmtree(cleo.home)
    cleo.home.mkdir()
    night(90, then=team)
    follow_notification(ana, "Your next review is due")
    sees("next review due on")
    close_window(ana)
    ana.run("review", "open")
    expect_notifications(questions)
    subprocess.run(["dunstctl", "close-all"], check=True)
    join(cleo, "Cleo")
    follow_notification(ana, "Someone is waiting to be accepted")
    click("Accept: Cleo")
    sees("earlier computer")
    picture("old-computer")
    click("It's gone", "Remove now")
    close_window(ana)
    eventually("Cleo is in", lambda: "Ben" in cleo.read("member", "list"))
    for laptop in ben, cleo:
        answer_and_send(laptop, 3)
    eventually(everyone, lambda: notifications().count(everyone) == 2)
    answer_and_send(ana, 3)
    said = ana.run("review", "end") + ana.run("review", "finish", "--yes")
    ana.run("review", "sign", "--ask", "Cleo")
    eventually("Cleo is asked to sign", lambda: "Cleo" in cleo.read("review", "sign", "--list"))
    cleo.run("review", "sign")
    eventually("her signature arrives", lambda: "Signed by 2 people" in ana.read("result"))
    report = ana.read("report", "-", "--full")
    assert "Cleo (on a computer that Ana added on" in report, report
    assert not re.search("unconfirmed|unapproved|not approved|may have come", said + report), said + report

    say("January: every laptop still syncs")
    night(186, then=team)
    eventually("the third review is announced", lambda: notifications().count("Your next review is due") == 2)
    ana.run("review", "open", "Third review")
    eventually("both have it", lambda: all("Third review" in it.read("status") for it in (ben, cleo)))
    assert not any("delivered" in it or "two days" in it for it in notifications()), notifications()

    say("a fault that lasts is notified once")
    night(0)
    next(ben.home.glob(".local/share/muster/workspaces/*/key")).write_text("damaged")
    for days, count in (0, 0), (3, 1), (1, 1):
        night(days, then=[ben])
        # Longer than a notification waits for a fault to pass.
        time.sleep(45)
        assert sum("two days" in it for it in notifications()) == count, notifications()
    print(*notifications(), sep="\n")


subprocess.Popen(["/usr/libexec/at-spi-bus-launcher", "--launch-immediately", "--a11y=1", "--screen-reader=1"], **QUIET)
subprocess.run(["gdbus", "wait", "--session", "--timeout", "60", "org.a11y.Bus"], check=True)
import pyatspi  # It connects to the bus.

PROGRAM.parent.mkdir()
shutil.copy(sys.argv[1], PROGRAM)
email_app = PROGRAM.with_name("xdg-open")
email_app.write_text(f'#!/bin/sh\ncp "$1" "{PLACE}"\n')
email_app.chmod(0o755)
ana, ben, cleo = team = [Laptop(it) for it in ("ana", "ben", "cleo")]

if sys.argv[4] in ("notifications", "year"):
    with open(PLACE / "notifications", "w") as log:
        service = subprocess.Popen(["dunst", "-print"], stdout=log, stderr=subprocess.DEVNULL)
    subprocess.run(["gdbus", "wait", "--session", "--timeout", "60", "org.freedesktop.Notifications"], check=True)
    if sys.argv[4] == "year":
        say("January: the first review")
        a_year()
    else:
        say("two laptops that are never awake together")
        never_awake_together()
    service.kill()
else:
    say("the first review")
    first_review()
    say("the second review")
    night(186, then=team)
    second_review()
    say("fifty windows, with kills")
    open_and_close(50)
    say("an update, turning it off, and removing the program")
    update_and_remove()
say("passed")
