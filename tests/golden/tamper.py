"""Checks that verify.py refuses tampered copies of golden data, each for the right reason.

usage: tamper.py FOLDER
"""

import sys
from pathlib import Path

from verify import (
    D,
    H,
    Invalid,
    issuer_code,
    read_bundle,
    read_log,
    read_operations,
    read_signing_key,
    verify_bundle,
    verify_chains,
    verify_history,
    verify_record,
    verify_report,
)


def expect_refusal(case, reason, verify, *arguments):
    try:
        verify(*arguments)
    except Invalid as problem:
        if reason not in str(problem):
            sys.exit(f"{case}: refused for another reason: {problem}")
        print(f"{case}: {problem}")
    else:
        sys.exit(f"{case}: accepted")


def flipped(data, position):
    return data[:position] + bytes([data[position] ^ 1]) + data[position + 1 :]


def framed(signed):
    return len(signed).to_bytes(4, "big") + H(signed)[:8] + signed


golden = Path(sys.argv[1])
workspace, records = read_log(golden)
founder = read_signing_key(golden)

# The founder's third envelope, with others before and after it.
target = records.pop(2)
signed = target[12:]
head, content = signed[:142], flipped(signed[142:-64], 0)
other_id = D("muster envelope v1", workspace + head + D("muster envelope content v1", content))
other = framed(head + content + founder.sign(other_id).signature)

for case, replacement, reason in [
    ("a flipped byte", [flipped(target, 200)], "damaged"),
    ("a flipped byte of the head, with a new checksum", [framed(flipped(signed, 70))], "wrong signature"),
    ("a flipped byte of the content, with a new checksum", [framed(flipped(signed, 200))], "wrong signature"),
    ("a removed envelope", [], "isn't linked"),
    ("an envelope swapped for another that its author signed", [other], "isn't linked"),
]:
    expect_refusal(case, reason, verify_chains, workspace, records + replacement)

workspace, records, listed = read_bundle(golden)
records.remove(max(records, key=lambda it: verify_record(workspace, it).seq))
expect_refusal("a chain without its end", "receipt", verify_bundle, workspace, records, listed)

report = (golden / "report.json").read_bytes()
changed = report.replace(b"named in writing", b"named in passing")
expect_refusal("a changed report", "was changed", verify_report, changed, issuer_code(bytes(founder.verify_key)))
expect_refusal("another code", "another issuer", verify_report, report, issuer_code(bytes(32)))

workspace, history = read_operations(golden)
position, finish = next(it for it in history.items() if it[1].name == "Finish")
review, (listed, *hashes), *rest = finish.fields
history[position] = finish._replace(fields=(review, (flipped(listed, 30), *hashes), *rest))
expect_refusal("a finish with another list", "wrong signature", verify_history, workspace, history)
