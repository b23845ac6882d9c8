"""The benchmark's organisations. The program builds them from generated tables, as users do."""

import csv
import json
import os
import random
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from program import Device

WORDS = (
    "we the only since last year audit showed that our plant network has no owner but backups are tested monthly by supplier "
    "and policy was approved in March although training for new staff is still missing at two sites"
).split()
rng = random.Random(1)


@dataclass(frozen=True)
class Shape:
    people: int = 8
    framework: str = "five-dimensions"
    questions: int = 0  # above 0, that many controls of a generated catalog replace the framework
    findings: int = 5  # each has an action
    attachments: int = 0  # of 1 MB each
    clients: int = 1
    reviews: int = 1


SMALL = Shape()
# Each function takes the share of the full size.
LARGE: dict[str, Callable[[float], Shape]] = {
    "people": lambda share: Shape(people=max(2, round(120 * share)), framework="owasp-samm-2"),
    "questions": lambda share: Shape(questions=max(20, round(1000 * share))),
    "findings": lambda share: Shape(framework="iso-27001-2022", findings=max(2, round(300 * share))),
    "attachments": lambda share: Shape(attachments=round(200 * share)),
    "clients": lambda share: Shape(clients=max(1, round(40 * share))),
    "reviews": lambda share: Shape(people=12, reviews=max(1, round(20 * share))),
}


def words(count: int) -> str:
    return " ".join(rng.choices(WORDS, k=count)).capitalize()


def write_table(path: Path, rows: Iterable[Sequence[object]]) -> None:
    with path.open("w", newline="") as file:
        csv.writer(file).writerows(rows)


def write_catalog(path: Path, count: int) -> None:
    """Writes an OSCAL catalog with 20 families."""

    def control(name: str) -> dict[str, Any]:
        parts = [{"id": f"{name}_{it}", "name": it, "prose": words(n)} for it, n in (("statement", 36), ("guidance", 80))]
        return {"id": name, "title": words(4), "props": [{"name": "label", "value": name.upper()}], "parts": parts}

    families = [first + second for first in "kq" for second in "abcdefghjm"]
    groups = [{"id": it, "title": words(2), "controls": [control(f"{it}-{n + 1}") for n in range(count // 20)]} for it in families]
    metadata = {"title": "Controls", "version": "1", "oscal-version": "1.1.2", "last-modified": "2026-01-01T00:00:00Z"}
    path.write_text(json.dumps({"catalog": {"uuid": "00000000-0000-4000-8000-000000000001", "metadata": metadata, "groups": groups}}))


def write_answers(path: Path, questions: list[Any], people: int) -> None:
    """Everyone answers everything, with a note on every fourth question. Opinions differ by a level."""
    rows: list[Sequence[object]] = [("respondent", "question", "level", "note")]
    for person in range(people):
        for number, question in enumerate(questions):
            levels = question["levels"]
            level = min(len(levels) - 1, max(0, number * number % 7 % len(levels) + rng.choice((-1, 0, 0, 0, 1))))
            rows.append((f"Guest {person}", question["id"], levels[level]["label"], "" if (number + person) % 4 else words(14)))
    write_table(path, rows)


def write_plan(path: Path, questions: list[Any], numbers: range) -> None:
    def row(n: int) -> Sequence[object]:
        return ("", f"{words(6)} {n}", "open", f"Guest {n % 2}", f"2040-{n % 12 + 1:02}-15", questions[n % len(questions)]["id"], words(12), f"{n}00 EUR")

    write_table(path, [("id", "title", "status", "owner", "due", "node", "description", "cost"), *map(row, numbers)])


def scored_questions(device: Device) -> list[Any]:
    return [it for it in device.read("questions")["questions"] if it.get("levels")]


def in_client(device: Device, number: int = 1) -> Device:
    return replace(device, options=(*device.options, "--org", f"Client {number}"))


def add_client(device: Device, number: int, shape: Shape) -> None:
    if shape.questions:
        device.run("framework", "import", "catalog.json", "--yes")
    device.run("init", f"Client {number}", "--me", "Ana", "--framework", "controls" if shape.questions else shape.framework)
    client = in_client(device, number)
    questions = scored_questions(client)
    for review in range(shape.reviews):
        if review > 0:
            client.run("review", "finish", "--yes")
            client.run("review", "open", f"Review {review}")
        write_answers(device.folder / "answers.csv", questions, shape.people)
        client.run("import", "answers.csv", "--accept", "--yes")


def build(device: Device, shape: Shape) -> None:
    """Builds the organisations. The last review of each has all answers but the lead's, and is still collecting."""
    device.folder.mkdir(parents=True)
    write_catalog(device.folder / "catalog.json", shape.questions or 40)
    for number in range(shape.clients, 0, -1):
        add_client(device, number, shape)
    client = in_client(device)
    questions = scored_questions(client)
    for n in range(shape.findings):
        about = questions[n % len(questions)]["id"]
        client.run("finding", "add", f"{words(6)} {n}", "--about", about, "--observed", words(30), "--severity", "medium" if n % 5 else "high")
    # 0.5.0 refuses 300 actions at once.
    for first in range(0, shape.findings, 100):
        write_plan(device.folder / "plan.csv", questions, range(first, min(first + 100, shape.findings)))
        client.run("import", "plan.csv", "--accept", "--yes")
    for first in range(0, shape.attachments, 5):
        scans = [device.folder / f"scan-{n}.pdf" for n in range(first, min(first + 5, shape.attachments))]
        for scan in scans:
            scan.write_bytes(os.urandom(1_000_000))
        client.run("check", questions[first // 5]["id"], 2, "--document", words(9), *(it for scan in scans for it in ("--file", scan)))
        for scan in scans:
            scan.unlink()
    # These are imported when commands are timed.
    write_answers(device.folder / "answers.csv", questions, shape.people)
    write_plan(device.folder / "plan.csv", questions, range(shape.findings, shape.findings * 4 // 3 + 1))
