#!/usr/bin/env python3
"""Hundreds of people complete two reviews, each from one table with a fifth of its cells blank.

usage: tests/system/large-reviews.py [FRAMEWORK=PEOPLE...]     MUSTER_BIN names a built program.
"""
import json
import os
import random
import subprocess
import sys
import tempfile
import time
from pathlib import Path

SIZES = sys.argv[1:] or ["five-dimensions=500", "c2m2-2=100"]
ROOT = Path(__file__).resolve().parents[2]
if "MUSTER_BIN" in os.environ:
    PROGRAM = Path(os.environ["MUSTER_BIN"]).resolve()
else:
    subprocess.run([ROOT / "tests/system/build.sh"], check=True)
    PROGRAM = ROOT / os.environ.get("CARGO_TARGET_DIR", "target") / "debug/muster"

os.environ.update(MUSTER_NO_PUBLIC_RELAYS="1", MUSTER_LANGUAGE="en")
os.environ.pop("DBUS_SESSION_BUS_ADDRESS", None)


def muster(*args):
    start = time.monotonic()
    command = [PROGRAM, "--offline", "--data-dir", "ana", *args]
    done = subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL)
    assert done.returncode == 0, f"{args} ended with {done.returncode}:\n{done.stdout[-2000:]}{done.stderr}"
    print(f"   {time.monotonic() - start:6.1f} s  {' '.join(args)}", flush=True)
    return json.loads(done.stdout) if "--json" in args else done.stdout


def write_table(questions, people, seed):
    """Writes one row for each person, and returns the number of answers in each."""
    chance = random.Random(seed)
    counts = {}
    with open("table.csv", "w", encoding="utf-8") as table:
        print("respondent", *(it["id"] for it in questions), sep=",", file=table)
        for name in (f"Guest {it}" for it in range(people)):
            cells = ["" if chance.random() < 0.2 else chance.choice(it["levels"])["label"] for it in questions]
            print(name, *cells, sep=",", file=table)
            counts[name] = sum(map(bool, cells))
    return counts


def complete_review(questions, people, seed):
    counts = write_table(questions, people, seed)
    muster("import", "table.csv", "--accept", "--yes")
    muster("review", "end", "--yes")
    # Its basis lists every answer to the question.
    muster("agree", questions[0]["id"], questions[0]["levels"][1]["label"], "--reason", "Seen on site.")
    shown = muster("result", "--json")
    muster("review", "finish", "--yes")
    signed = muster("result", "--json")
    assert (signed["tier_id"], signed["fingerprint"]) == (shown["tier_id"], shown["fingerprint"])
    answered = {it["name"]: it["answered"] for it in muster("status", "--json")["people"] if it["name"] != "Ana"}
    assert answered == counts, [(name, answered.get(name), it) for name, it in counts.items() if answered.get(name) != it][:5]


for size in SIZES:
    framework, people = size.split("=")
    print(f"-- {people} people, {framework}", flush=True)
    with tempfile.TemporaryDirectory() as place:
        os.chdir(place)
        os.environ["HOME"] = place
        muster("init", "Harbour", "--me", "Ana", "--framework", framework)
        questions = [it for it in muster("questions", "--json")["questions"] if it.get("levels")]
        complete_review(questions, int(people), seed=1)
        muster("review", "open", "Second")
        complete_review(questions, int(people), seed=2)
        verdict = muster("verify", "--json")
        assert (verdict["report"]["signatures"], verdict["differences"]) == (2, []), verdict
        os.chdir("/")
print("large reviews are finished, and followed by the next")
