#!/usr/bin/env python3
"""Gives the program an input just past each limit of docs/limits.md, and then one at the limit.

The first has to be refused, and to store nothing. The second has to arrive whole. The benchmark tries the limit of a sync file.

usage: tests/system/limits.py [NAME...]     MUSTER_BIN names a built program.
"""
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
if "MUSTER_BIN" in os.environ:
    PROGRAM = Path(os.environ["MUSTER_BIN"]).resolve()
else:
    subprocess.run([ROOT / "tests/system/build.sh"], check=True)
    PROGRAM = ROOT / os.environ.get("CARGO_TARGET_DIR", "target") / "debug/muster"

os.environ.update(MUSTER_NO_PUBLIC_RELAYS="1", MUSTER_LANGUAGE="en", DBUS_SESSION_BUS_ADDRESS="unix:path=/dev/null")
KIB, MIB = 1 << 10, 1 << 20
IMPORT = ("--accept", "--yes")
TABLE = (ROOT / "docs/limits.md").read_text().split("\n## ")[0]
CASES = {}


def run(*args):
    command = [PROGRAM, "--offline", "--data-dir", "ana", *args]
    return subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL)


def muster(*args):
    done = run(*args)
    assert done.returncode == 0, f"{args[:2]} ended with {done.returncode}:\n{done.stdout[-1000:]}{done.stderr[-1000:]}"
    return json.loads(done.stdout) if "--json" in args else done.stdout


def limit(size, figure, refusal=None):
    """Registers a case. It takes a size, yields its command, and then yields whether the input arrived whole.

    The refusal has to contain the manual's `figure`, or else the words `refusal`.
    """
    assert figure in TABLE, f"the manual doesn't state {figure}"

    def register(case):
        CASES[case.__name__] = (case, size, refusal or figure)

    return register


def write(name, content):
    Path(name).write_bytes(content if isinstance(content, bytes) else content.encode())
    return name


def write_pack(nodes, size=0):
    options = [{"id": name, "label": {"en": name}, "value": value} for name, value in (("no", "0"), ("yes", "1"))]
    measure = {"id": "score", "at": "root", "of": "items", "op": "mean", "blank": "skip", "na": "exclude"}
    head = {"muster_pack": 1, "id": "own", "version": "1", "title": {"en": "Own"}, "languages": ["en"]}
    return write("pack.json", json.dumps(head | {"scales": {"done": {"options": options}}, "nodes": nodes, "measures": [measure]}).ljust(size))


def question(number, text="Is it done?"):
    return {"id": f"q{number}", "text": {"en": text}, "assessable": True, "scale": "done"}


def group(number, children):
    return {"id": f"g{number}", "text": {"en": f"Group {number}"}, "children": children}


def use_pack(pack, questions):
    yield "init", "Own", "--me", "Ana", "--framework", pack
    yield len(muster("--org", "Own", "questions", "--json")["questions"]) == questions


def reply(name, size=0):
    mail = f"From: {name} <{name}@example.org>\nSubject: Answers\nMIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n"
    mail += "--b\nContent-Type: text/plain\n\nS1 3\n--b\nContent-Type: application/pdf; name=scan.pdf\nContent-Transfer-Encoding: base64\n\n"
    end = "\n--b--\n"
    return (mail + ("A" * 76 + "\n") * (max(0, size - len(mail) - len(end)) // 77) + end).ljust(size, "\n")


def count_answers():
    return sum(it["answered"] for it in muster("status", "--json")["people"])


@limit(1000, "1,000")
def people(n):
    # Ana is one of them.
    yield "import", write("table.csv", "respondent,S1,S2\n" + "".join(f"Guest {it},2,3\n" for it in range(n - 1))), *IMPORT
    yield count_answers() == 2 * (n - 1)


@limit(5000, "5,000")
def actions(n):
    yield "import", write("plan.csv", "id,title,status\n" + "".join(f",Lock door {it},open\n" for it in range(n))), *IMPORT
    yield len(muster("action", "list", "--json")["actions"]) == n


@limit(5000, "5,000")
def questions(n):
    rows = "".join(f"Q{it},Area {it % 20},Is door {it} locked?\n" for it in range(n))
    yield "framework", "import", write("list.csv", "id,dimension,question\n" + rows), "--yes"
    muster("framework", "export", "list", "list.yaml")
    yield Path("list.yaml").read_text().count("locked?") == n


@limit(32 * MIB, "32 MiB")
def table(n):
    rows = "respondent,question,level,padding\n" + "".join(f"Guest {it % 40},S{it // 40 % 5 + 1},2,{'x' * 30_000}\n" for it in range(200))
    yield "import", write("table.csv", rows.ljust(n, " ")), *IMPORT
    yield count_answers() == 200


@limit(2000, "2,000")
def replies(n):
    muster("member", "add", "Ben <Ben@example.org>", "--dimensions", "all", "--yes")
    Path("in").mkdir(exist_ok=True)
    for old in Path("in").iterdir():
        old.unlink()
    for it in range(n):
        write(f"in/{it}.eml", reply("Ben"))
    yield "import", "in", "--for", "Ben", *IMPORT
    yield count_answers() == 1


@limit(40 * MIB, "40 MiB", "too large")
def reply_size(n):
    muster("member", "add", "Ben <Ben@example.org>", "--dimensions", "all", "--yes")
    yield "import", write("reply.eml", reply("Ben", n)), "--for", "Ben", *IMPORT
    yield count_answers() == 1


@limit(8 * MIB, "8 MiB")
def framework(n):
    yield from use_pack(write_pack([question(1)], n), 1)


@limit(20_000, "20,000 nodes")
def nodes(n):
    questions = [question(it) for it in range(n - 20)]
    yield from use_pack(write_pack([group(it, questions[it::20]) for it in range(20)]), n - 20)


@limit(24, "24 levels")
def levels(n):
    node = question(1)
    for it in range(n - 1):
        node = group(it, [node])
    yield from use_pack(write_pack([node]), 1)


@limit(20_000, "20,000 bytes")
def wording(n):
    yield from use_pack(write_pack([question(1, "a" * n)]), 1)


@limit(32 * KIB, "32 KiB")
def note(n):
    yield "answer", "S1", "2", "--note", "ä" * (n // 2) + "a" * (n % 2)
    yield "ä" * (n // 2) in muster("answer", "S1", "--json")["values"][0]["answer"]["note"]


@limit(64, "64")
def evidence(n):
    for it in range(1, n):
        muster("answer", "S1", "2", "--evidence", f"https://example.org/{it}")
    yield "answer", "S1", "2", "--evidence", "https://example.org/last"
    yield len(muster("answer", "S1", "--json")["values"][0]["answer"]["evidence"]) == n


@limit(25 * MIB, "25 MiB")
def attachment(n):
    content = os.urandom(n)
    yield "check", "S1", "2", "--document", "The rota", "--file", write("rota.pdf", content)
    muster("review", "end", "--yes")
    muster("report", "package.zip")
    yield content[-1000:] in Path("package.zip").read_bytes()


@limit(30_000, "30,000")
def sections(n):
    yield "review", "edit", "--sections", write("sections.md", ("# Scope\n\n" + "Größe. " * n)[: n - 3] + "End")
    muster("answer", "S1", "2")
    muster("review", "end", "--yes")
    muster("report", "full.md", "--full")
    yield "End" in Path("full.md").read_text().split("Größe")[-1][:12]


@limit(2 * MIB, "2 MiB")
def logo(n):
    yield "config", "logo", write("logo.png", (ROOT / "assets/board-page.png").read_bytes().ljust(n, b"\0"))
    yield any(it.stat().st_size == n for it in Path("ana").rglob("*"))


def try_size(name, case, size, figure):
    """Runs a case on a new device. With the `figure` of its limit, it has to be refused."""
    with tempfile.TemporaryDirectory() as place:
        os.chdir(place)
        os.environ["HOME"] = place
        muster("init", "Harbour", "--me", "Ana")
        steps = case(size)
        command = next(steps)
        stored = muster("verify", "--json")["report"]
        start = time.monotonic()
        done = run(*command)
        print(f"   {time.monotonic() - start:6.1f} s  {name}: {size:,}", flush=True)
        said = (done.stdout + done.stderr)[-1500:]
        if figure:
            assert done.returncode in (1, 2, 3) and figure.replace(",", "") in said.replace(",", ""), f"{done.returncode}: {said}"
            assert muster("verify", "--json")["report"] == stored, "something was stored"
        else:
            assert done.returncode == 0, said
            assert next(steps), f"something is missing: {said}"


failed = []
for name in sys.argv[1:] or CASES:
    case, size, figure = CASES[name]
    for attempt in ((size + 1, figure), (size, None)):
        try:
            try_size(name, case, *attempt)
        except AssertionError as error:
            print(f"FAILED: {error}")
            failed.append(name)
sys.exit(f"failed: {', '.join(failed)}" if failed else 0)
