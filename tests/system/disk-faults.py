#!/usr/bin/env python3
"""An action happens whole or not at all, whichever of its disk calls fails, and its exit code says which.

Each action runs once for every call, which fails either alone or with all later ones.
"""
import itertools
import os
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = os.environ.get("MUSTER_PROGRAM", ROOT / os.environ.get("CARGO_TARGET_DIR", "target") / "debug/muster")

UNTOUCHED = [["init", "Harbour", "--me", "Ana", "--review", "First"]]
ANSWERED = UNTOUCHED + [["answer", "S2", "1"]]

# The state before, the action, and its effects: each is a command with a text that it then prints.
ACTIONS = [
    ([], ["init", "Harbour", "--me", "Ana", "--review", "First"], [(["org", "list"], "Harbour"), (["review", "list"], "First")]),
    (ANSWERED, ["answer", "S2", "4", "--evidence", "rota.pdf"], [(["answer", "S2"], "level 4"), (["answer", "S2"], "rota.pdf")]),
    (ANSWERED, ["check", "T5", "1", "--tested", "No tape", "--file", "rota.pdf"], [(["check", "T5"], "No tape"), (["check", "T5"], "rota.pdf")]),
    (UNTOUCHED, ["review", "open", "Second", "--framework", "nis2"], [(["review", "list"], "Second"), (["review", "list"], "!First")]),
    (ANSWERED, ["member", "add", "Ida", "--area", "hr"], [(["member", "list"], "Ida"), (["status"], "Ida")]),
    (ANSWERED, ["review", "edit", "--title", "Spring", "--due", "2099-01-31"], [(["status"], "Spring"), (["status"], "2099")]),
    (ANSWERED, ["review", "finish", "--yes"], [(["status", "--json"], '"closed"'), (["result"], "Signed")]),
]


def muster(folder, words, **variables):
    environment = {"HOME": str(folder), "MUSTER_SYNC": "manual", "MUSTER_NO_PUBLIC_RELAYS": "1", **variables}
    command = [PROGRAM, "--data-dir", folder / "data", "--offline", *words]
    return subprocess.run(command, cwd=folder, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60)


def effects_in(folder, effects):
    outputs = {words: muster(folder, words).stdout for words in {tuple(words) for words, _ in effects}}
    return {(text.lstrip("!") in outputs[tuple(words)]) != text.startswith("!") for words, text in effects}


def try_action(place, shim, action):
    before, words, effects = action
    start, folder = place / "start", place / "trial"
    start.mkdir(parents=True)
    (start / "rota.pdf").write_bytes(b"%PDF-1.4\n" + os.urandom(50_000))
    for command in before:
        muster(start, command).check_returncode()
    assert effects_in(start, effects) == {False}, words
    problems, codes = [], []
    for lasts in (False, True):
        for call in itertools.count(1):
            shutil.rmtree(folder, ignore_errors=True)
            shutil.copytree(start, folder)
            mark = folder / "failed"
            last = str(10**9 if lasts else call)
            done = muster(folder, words, LD_PRELOAD=str(shim), FAIL_FROM=str(call), FAIL_TO=last, FAIL_MARK=str(mark))
            found = effects_in(folder, effects)
            codes.append(done.returncode)
            if found != {0: {True}, 4: {True}, 1: {False}}.get(done.returncode):
                problems.append(f"{' '.join(words)}, calls {call} to {last}: exit {done.returncode}, effects {found}\n{done.stderr}")
            if not mark.exists():
                assert done.returncode == 0, done.stderr
                break
    assert 1 in codes, f"no failed call stopped {words}"
    print(f"{' '.join(words[:2])}: {len(codes) - 2} failures, exit codes {sorted(set(codes))}", flush=True)
    return problems


def main():
    subprocess.run([ROOT / "tests/system/build.sh"], check=True)
    with tempfile.TemporaryDirectory() as name, ThreadPoolExecutor(3) as pool:
        shim = Path(name) / "disk-faults.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", shim, Path(__file__).with_suffix(".c"), "-ldl"], check=True)
        runs = [pool.submit(try_action, Path(name) / str(n), shim, it) for n, it in enumerate(ACTIONS)]
        problems = [it for run in runs for it in run.result()]
    if problems:
        sys.exit("\n".join(problems))


main()
