#!/usr/bin/env python3
"""Types into `muster answer` on a pseudo-terminal: levels, a note, back, skip, Ctrl-C and resume.

Usage: tests/system/questionnaire.py [PROGRAM]
"""
import json
import os
import pty
import select
import subprocess
import sys
import tempfile
import termios

MENU, NOTE, CTRL_C = "q quit", "Note (optional):", "\x03"
data = tempfile.TemporaryDirectory()
muster = [sys.argv[1] if sys.argv[1:] else "target/debug/muster", "--offline", "--data-dir", data.name]


def sit(*steps):
    """Runs the questionnaire. Each step is the texts to wait for, and then the keys to type."""
    pid, terminal = pty.fork()
    if pid == 0:
        termios.tcsetwinsize(0, (24, 80))
        os.execv(muster[0], [*muster, "answer"])
    screen = b""
    for *texts, keys in steps:
        for text in map(str.encode, texts):
            while text not in screen:
                assert select.select([terminal], [], [], 60)[0], f"no {text} in {screen}"
                screen += os.read(terminal, 4096)
            screen = screen.split(text, 1)[1]
        # Until the prompt reads keys, the terminal would turn Ctrl-C into a signal.
        while keys and termios.tcgetattr(terminal)[3] & termios.ICANON:
            os.sched_yield()
        os.write(terminal, keys.encode())
    assert os.waitpid(pid, 0)[1] == 0


def answer(question):
    values = json.loads(subprocess.check_output([*muster, "answer", question, "--json"]))["values"]
    return [(it["answer"]["value"], it["answer"]["note"]) for it in values]


subprocess.run([*muster, "init", "Harbour", "--me", "Ana"], check=True, capture_output=True)
sit(
    ("Question 1 of", MENU, "2\r"), (NOTE, "seit März\r"),
    ("Question 2 of", MENU, "b\r"),
    ("Question 1 of", MENU, "4\r"), (NOTE, "\r"),
    ("Question 2 of", MENU, "\r"),
    ("Question 3 of", MENU, "3\r"), (NOTE, CTRL_C),
    ("2 of 46", ""),
)
assert answer("L1") == [({"option": "level4"}, "seit März")]
assert answer("L2") == []
assert answer("L3") == [({"option": "level3"}, "")]
sit(
    ("Question 2 of", MENU, "n\r"), ("Reason:", "\r"),
    ("muster: ", "Question 2 of", MENU, "d\r"), (NOTE, "\r"),
    ("Question 4 of", MENU, "q\r"),
    ("3 of 46", ""),
)
sit(
    ("Question 4 of", MENU, "2\r"), (NOTE, "\x1b[200~Open posts:\r3\rsince May\x1b[201~\r"),
    ("Question 5 of", MENU, "q\r"),
    ("4 of 46", ""),
)
assert answer("L4") == [({"option": "level2"}, "Open posts:\n3\nsince May")]
print("the questionnaire saves, goes back, skips, resumes, and takes a paste as one note")
