"""Lets three programs work on the same reviews. `tests/system/versions.sh` builds them. All traffic stays on loopback.

usage: versions.py PREVIOUS THIS NEXT [CHECK...]
"""

import itertools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

PREVIOUS, THIS, NEXT = ([os.path.abspath(it)] for it in sys.argv[1:4])
OTHER_RULES = ["env", "OTHER_RULES=1", *NEXT]
SERIES = Path(__file__).resolve().parent.parent / "golden/0.3.0-series"
QUESTIONS = {"L": 9, "S": 9, "P": 10, "T": 10, "M": 8}

os.environ.update(MUSTER_NO_PUBLIC_RELAYS="1", MUSTER_SYNC="manual", MUSTER_LANGUAGE="en")
os.environ.pop("DBUS_SESSION_BUS_ADDRESS", None)


def expect(found, wanted):
    assert found == wanted, f"found {found!r}, wanted {wanted!r}"


def expect_text(text, pattern):
    assert re.search(pattern, " ".join(text.split())), f"{pattern!r} is missing from:\n{text}"


class Device:
    """One person's computer. Setting `program` updates it."""

    def __init__(self, name, program):
        self.name = name
        self.program = program

    def command(self, *args):
        return [*self.program, "--bind", "127.0.0.1", "--data-dir", self.name, *map(str, args)]

    def attempt(self, *args):
        done = subprocess.run(self.command(*args), capture_output=True, text=True, stdin=subprocess.DEVNULL, timeout=120)
        done.text = done.stdout + done.stderr
        assert not re.search("invalid|damaged|panicked", done.text), f"{self.name} {args}:\n{done.text}"
        return done

    def run(self, *args):
        done = self.attempt(*args)
        assert done.returncode == 0, f"{self.name} {args}:\n{done.text}"
        return done.stdout

    def refused(self, *args):
        done = self.attempt(*args)
        assert done.returncode == 1, f"{self.name} {args} ended with {done.returncode}:\n{done.text}"
        return done.text

    def json(self, *args):
        return json.loads(self.run(*args, "--json"))

    def answer(self, dimensions, level):
        rows = [f"{letter}{n + 1},{level}\n" for letter in dimensions for n in range(QUESTIONS[letter])]
        Path("sheet.csv").write_text("question,level\n" + "".join(rows))
        self.run("import", "sheet.csv", "--yes")
        # It may fail to deliver; the checks look at what arrives.
        self.attempt("send", "--yes")

    def result(self, *args):
        result = self.json("result", *args)
        return {
            "tier_id": result["tier_id"],
            "fingerprint": result["fingerprint"],
            "score": result["page"]["standing"]["score"],
            "dimensions": {it["id"]: it["score"] for it in result["dimensions"]},
            "ratings": dict(used for it in result["measures"] if it["node"] for used in it["used"]),
        }

    def count(self, what):
        done = self.attempt("verify", "--json")
        verdict = json.loads(done.stdout)
        expect(done.returncode, 3 if verdict.get("other_tiers") else 0)
        return verdict["report"].get(what, 0)

    @contextmanager
    def online(self):
        log = Path(f"{self.name}.log")
        with log.open("w") as out:
            process = subprocess.Popen(self.command("serve"), stdout=out, stderr=out)
        try:
            deadline = time.monotonic() + 60
            while not (address := re.search(r"(\w+@127\.0\.0\.1:\d+)\s", log.read_text())):
                assert process.poll() is None and time.monotonic() < deadline, log.read_text()
                time.sleep(0.05)
            yield address[1]
        finally:
            process.terminate()
            process.wait()


# Each route lets two devices exchange what they can, and returns what `caller` was told.


def directly(caller, other):
    with other.online() as address:
        return caller.attempt("sync", "--to", address).text


def by_folder(caller, other):
    for device in (caller, other, caller, other):
        device.attempt("sync")
    return caller.attempt("sync").text


def by_file(caller, other):
    for sender, receiver in [(caller, other), (other, caller)]:
        sender.run("export", "sent.muster-bundle", "--force")
        told = receiver.attempt("import", "sent.muster-bundle").text
    return told


def start(program, route):
    ana = Device("Ana", program)
    ana.run("init", "Harbour", "--me", "Ana", "--review", "First")
    if route == by_folder:
        os.mkdir("shared")
        ana.run("folder", "add", "shared")
    return ana


def invite(ana, name, dimension, program, route):
    device = Device(name, program)
    ana.run("invite", name, "--dimensions", dimension, "--out", f"{name}.muster-ticket")
    device.run("join", f"{name}.muster-ticket", *(["--folder", "shared"] if route == by_folder else []))
    return device


def admit(ana, device, route):
    if route == by_file:
        device.run("export", f"{device.name}.muster-request", "--force")
        ana.run("member", "accept", f"{device.name}.muster-request")
        # A request with answers needs no file in return, so the admission travels with the next one.
        if not Path(f"{device.name}.muster-bundle").exists():
            ana.run("export", f"{device.name}.muster-bundle")
        device.run("import", f"{device.name}.muster-bundle")
    else:
        route(device, ana)


def finish_together(ana, colleagues, route, *options):
    """Signs, by default without confirming any warning, and checks that every device has all changes and the same signed result."""
    ana.run("review", "finish", *options)
    for device in colleagues * 2:
        route(device, ana)
    for device in colleagues:
        expect(device.result(), ana.result())
        expect(device.count("signatures"), 1)
        expect(device.count("envelopes"), ana.count("envelopes"))
        expect(device.json("verify")["differences"], [])
    for device in [ana, *colleagues]:
        assert "update Muster" not in device.run("status")


def one_review(lead, respondents, route):
    """Two programs of one format finish a review."""
    ana = start(lead, route)
    # Ben answers before any contact, although his Muster may ship another edition of the framework.
    ben = invite(ana, "Ben", "staffing", respondents, route)
    ben.answer("S", 4)
    admit(ana, ben, route)
    cleo = invite(ana, "Cleo", "technology", respondents, route)
    admit(ana, cleo, route)
    cleo.answer("T", 4)
    route(cleo, ana)
    ana.answer("LPM", 3)
    ana.run("review", "end")
    ana.run("agree", "L1", 4, "--reason", "It is written down.")
    ana.run("action", "add", "Name a deputy", "--owner", "Ben")
    route(ben, ana)
    ben.run("action", "edit", "Name a deputy", "--status", "done")
    finish_together(ana, [ben, cleo], route)
    expect([ben.result()["ratings"][it] for it in ("L1", "L2", "S1", "T1")], ["4", "3", "4", "4"])
    expect(ana.json("action", "list", "--all")["actions"][0]["status"], "done")
    assert "newer" not in ana.attempt("status").text + ben.attempt("result").text
    if lead == NEXT:
        expect_text(ben.run("verify"), "2 entries by Ana need a newer Muster")
        ben.program = NEXT
        expect_text(ben.json("action", "list", "--all")["actions"][0]["description"], "large")
        expect(ben.json("verify")["warnings"], [])
    elif respondents == NEXT:
        expect_text(ana.run("verify"), "1 entry by Cleo needs a newer Muster")


def two_facilitators():
    """A fact about actions blocks nothing, and survives an edit. Another new entry blocks signing until the update."""
    ana = start(THIS, by_file)
    ben = invite(ana, "Ben", "staffing", NEXT, by_file)
    admit(ana, ben, by_file)
    ana.run("member", "edit", "Ben", "--role", "facilitator", "--yes")
    ana.answer("LSPTM", 3)
    ana.run("review", "end", "--yes")
    by_file(ana, ben)
    ben.run("action", "add", "Name a deputy")
    by_file(ben, ana)
    ana.run("action", "edit", "Name a deputy", "--owner", "Ben")
    finish_together(ana, [ben], by_file)
    expect_text(ben.json("action", "list")["actions"][0]["description"], "large")
    ben.run("review", "correct", "--reason", "A slip")
    ben.run("agree", "L1", 4, "--reason", "It is written down.")
    by_file(ben, ana)
    # The second start reads the stored document.
    for _ in range(2):
        expect_text(ana.refused("review", "finish", "--yes"), "Update Muster .* Ben")
    ana.program = NEXT
    ana.run("review", "finish")


def one_updates_first(first, route):
    """The previous format refuses this one, the person to update is named, and their work counts afterwards."""
    ana = start(PREVIOUS, route)
    ben = invite(ana, "Ben", "staffing", PREVIOUS, route)
    admit(ana, ben, route)
    route(ben, ana)
    early, late = (ana, ben) if first == "Ana" else (ben, ana)
    early.program = THIS
    ana.answer("LPTM", 3)
    ben.answer("S", 4)
    envelopes = late.count("envelopes")
    told = route(early, late)
    if route == directly:
        expect_text(told, f"{late.name}.* needs to update Muster")
    expect_text(route(late, early), "(newer|incompatible) version of Muster")
    expect(late.count("envelopes"), envelopes)
    expect_text(early.run("status"), f"{late.name} (needs|may need) to update Muster")
    expect_text(Device(early.name, PREVIOUS).refused("status"), "newer version of Muster")
    late.program = THIS
    route(ben, ana)
    ana.run("review", "end")
    finish_together(ana, [ben], route)
    expect([ben.result()["ratings"][it] for it in ("L1", "S1")], ["3", "4"])


def newcomer(route):
    """A newcomer installs this version, while the lead still has the previous format."""
    ana = start(PREVIOUS, route)
    ben = invite(ana, "Ben", "staffing", THIS, route)
    ben.answer("S", 4)
    if route == by_file:
        ben.run("export", "Ben.muster-request")
        expect_text(ana.refused("member", "accept", "Ben.muster-request"), "newer version of Muster")
    else:
        route(ben, ana)
    expect_text(ben.attempt("status").text, "Ana (needs|may need) to update Muster")
    ana.program = THIS
    admit(ana, ben, route)
    ana.answer("LPTM", 3)
    ana.run("review", "end")
    finish_together(ana, [ben], route)
    expect(ana.result()["ratings"]["S1"], "4")
    ana.run("invite", "Cleo", "--out", "Cleo.muster-ticket")
    expect_text(Device("Cleo", PREVIOUS).refused("join", "Cleo.muster-ticket"), "newer version of Muster")


def team_updates_in_a_review():
    """Four people update one after another, with a draft, checks, an open invitation and a shared folder."""
    ana = start(PREVIOUS, by_folder)
    ben, cleo = (invite(ana, name, part, PREVIOUS, by_folder) for name, part in [("Ben", "staffing"), ("Cleo", "technology")])
    for device in (ben, cleo):
        admit(ana, device, by_folder)
    ana.run("member", "edit", "Cleo", "--role", "facilitator", "--yes")
    ana.run("invite", "Dan", "--dimensions", "processes", "--out", "Dan.muster-ticket")
    ana.answer("LM", 3)
    ben.run("answer", "S1", 2, "--note", "Only a draft")
    Path("restore.log").write_text("error 5")
    ana.run("check", "T5", 1, "--tested", "The care records could not be restored.", "--file", "restore.log")
    ana.run("finding", "edit", "T5", "--title", "Care records cannot be restored")
    for device in (ben, cleo):
        by_folder(device, ana)

    ana.program = THIS
    ana.run("check", "T5", 4, "--tested", "The payroll was restored.", "--also")
    # Cleo goes on with the older program.
    cleo.answer("T", 4)
    cleo.run("check", "T6", 2, "--tested", "Two servers lack updates.")
    expect_text(by_folder(cleo, ana), "newer version of Muster")
    expect_text(cleo.attempt("status").text, "[Uu]pdate Muster")
    expect_text(ana.run("status"), "Ben and Cleo (need|may need) to update Muster")
    expect_text(ana.attempt("review", "end").text, "Last seen with an older Muster: .*Ben")
    ana.run("ask", "--update", "--out", "mails")
    expect_text("".join(it.read_text() for it in Path("mails").iterdir()), "please update Muster")
    expect_text(ana.run("check"), "Two servers lack updates")

    cleo.program = THIS
    by_folder(cleo, ana)
    expect_text(ana.run("status"), r"(?<!and )Ben (needs|may need) to update Muster")
    expect_text(by_folder(ben, ana) + ben.attempt("status").text, "[Uu]pdate Muster")
    ben.program = THIS
    expect_text(ben.run("answer", "S1"), "Only a draft")
    rows = "".join(f"S{n},4\n" for n in range(2, 10))
    Path("rest.csv").write_text("question,level\n" + rows)
    ben.run("import", "rest.csv", "--yes")
    ben.attempt("send", "--yes")
    dan = Device("Dan", THIS)
    dan.run("join", "Dan.muster-ticket", "--folder", "shared")
    dan.answer("P", 3)
    for device in (ben, dan, cleo):
        by_folder(device, ana)
    ana.run("review", "end")
    for device in (ben, dan, cleo):
        by_folder(device, ana)
    finish_together(ana, [ben, cleo, dan], by_folder, "--yes")
    expect([dan.result()["ratings"][it] for it in ("L1", "S1", "S2", "P1", "T1", "T5", "T6")], list("3243412"))
    checks = cleo.json("check")["checks"]
    expect([(it["seen"][:11], it["evidence"]) for it in checks], [("The care re", ["restore.log"]), ("The payroll", []), ("Two servers", [])])
    expect_text(cleo.run("report", "-", "--full"), "Care records cannot be restored.*restore.log")


def still_running():
    """Two formats never share an open log: the older process gives way."""
    with start(PREVIOUS, directly).online():
        Device("Ana", THIS).run("answer", "L1", 3)
    expect_text(Device("Ana", PREVIOUS).refused("status"), "newer version of Muster")


def changed_rules(signer, reader):
    """Every figure stays as signed. To the reader, the signer is the same as a liar, and is exposed."""
    ana = start(signer, by_file)
    ana.answer("LSPTM", 3)
    ana.run("check", "T5", 2, "--tested", "The restore took two days.")
    ana.run("review", "finish", "--yes")
    signed = ana.result()
    ana.program = reader
    expect(ana.result(), signed)
    expect(ana.count("signatures"), 1)
    tiers = ["Strategic", "Early-Stage"] if signer == THIS else ["Early-Stage", "Strategic"]
    for command in (["result"], ["verify"], ["report", "-"], ["export", "--record", "-"]):
        done = ana.attempt(*command)
        expect(done.returncode, 3 if command == ["verify"] else 0)
        expect_text(done.stdout, "Signed as {}, .* calculates {}".format(*tiers))
    if reader == THIS:
        # It doesn't know the signer's new kind of entry, so it can't sign another review.
        return
    # The same answers in the next review are neither progress nor decline.
    ana.run("review", "open", "Second")
    ana.answer("LSPTM", 3)
    ana.run("review", "finish", "--yes")
    report = ana.run("report", "-", "--full")
    expect_text(report, "A change in the rules")
    expect(re.findall("up from|down from|has improved|has risen|has fallen|which questions were rated", report), [])


def golden_with_changed_rules():
    for record in SERIES.glob("*.json"):
        shutil.copytree(SERIES / record.stem, record.stem)
        device = Device(record.stem, OTHER_RULES)
        expect(device.count("signatures"), Device(record.stem, THIS).count("signatures"))
        for review in json.loads(record.read_text("utf-8")):
            if review["result"]["state"] == "closed":
                shown = device.result("--review", review["title"])
                for key in ("tier_id", "fingerprint"):
                    expect(shown[key], review["result"][key])
                # 0.3.0 printed the nearest tenth, and later versions round down.
                expect(shown["score"], Device(record.stem, THIS).result("--review", review["title"])["score"])
                expect_text(device.run("result", "--review", review["title"]), "This version of Muster calculates")


def killed_first_start():
    """Kills the first start at each call that changes a file. Cleo has answers that are nowhere else."""
    cleo = Device("cleo", THIS)

    def reset():
        shutil.rmtree("cleo", ignore_errors=True)
        shutil.copytree(SERIES / "cleo", "cleo")

    def content():
        return cleo.run("export", "-"), cleo.result("--review", "First"), cleo.json("verify")

    reset()
    wanted = content()
    kills = 0
    for call in ("pwrite64", "write", "fsync", "ftruncate", "/^unlink", "/^rename"):
        for number in itertools.count(1):
            reset()
            tracer = ["strace", "-f", "-o", "trace", "-e", f"trace={call}", "-e", f"inject={call}:signal=KILL:when={number}"]
            started = Device("cleo", tracer + THIS).attempt("status")
            if started.returncode == 0:
                break
            expect(started.returncode, -9)
            expect(content(), wanted)
            kills += 1
    assert kills > 10, kills
    print(f"   {kills} kills")


@contextmanager
def empty_home():
    with tempfile.TemporaryDirectory() as place:
        os.chdir(place)
        os.environ["HOME"] = place
        yield
        os.chdir("/")


def format_of(program):
    with empty_home():
        return start(program, by_file).json("invite", "Ben", "--dimensions", "all")["ticket"][len("muster")]


def check(function, *args):
    if function.__name__ in (sys.argv[4:] or [function.__name__]):
        names = {str(PREVIOUS): "previous", str(THIS): "this", str(NEXT): "next", str(OTHER_RULES): "other rules"}
        print("--", *(names.get(str(it)) or getattr(it, "__name__", it) for it in (function, *args)), flush=True)
        with empty_home():
            function(*args)


for name in sys.argv[4:]:
    assert callable(globals().get(name)), f"there is no check {name}"
partners = [NEXT]
if format_of(PREVIOUS) == format_of(THIS):
    partners.append(PREVIOUS)
else:
    for route in (directly, by_folder, by_file):
        check(one_updates_first, "Ana", route)
        check(one_updates_first, "Ben", route)
        check(newcomer, route)
    check(team_updates_in_a_review)
    check(still_running)
for partner, route in itertools.product(partners, (directly, by_folder, by_file)):
    check(one_review, THIS, partner, route)
    check(one_review, partner, THIS, route)
check(two_facilitators)
check(changed_rules, THIS, OTHER_RULES)
check(changed_rules, OTHER_RULES, THIS)
check(golden_with_changed_rules)
check(killed_first_start)
