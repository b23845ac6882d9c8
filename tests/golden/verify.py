"""Verifies golden data by docs/protocol.md, with none of Muster's code. Comments name the parts of its appendix.

usage: verify.py FOLDER              The libraries are in requirements.txt.
       verify.py BUNDLE KEY_FILE     Verifies a bundle, and prints the signed copies in it as JSON.
"""

import base64
import io
import json
import re
import sqlite3
import sys
import zlib
from collections import namedtuple
from pathlib import Path

import bech32
import pyrage
from blake3 import blake3
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from nacl.bindings import crypto_aead_xchacha20poly1305_ietf_decrypt as decrypt
from nacl.exceptions import BadSignatureError
from nacl.signing import SigningKey, VerifyKey


class Invalid(Exception):
    """The data breaks a rule of the protocol."""


def require(condition, problem):
    if not condition:
        raise Invalid(problem)


# A. Notation


def H(data):
    return blake3(data).digest()


def D(context, data):
    return blake3(data, derive_key_context=context).digest()


def KDF(secret, salt, info):
    return HKDF(SHA256(), 32, salt.encode(), info.encode()).derive(secret)


def check_signature(key, digest, signature, what):
    try:
        VerifyKey(key).verify(digest, signature)
    except BadSignatureError:
        raise Invalid(f"{what} has a wrong signature") from None


class Postcard(io.BytesIO):
    def uint(self):
        [byte] = self.read(1)
        return byte if byte < 128 else byte - 128 + (self.uint() << 7)

    def bytes(self):
        return self.read(self.uint())

    def optional(self, item):
        return item() if self.uint() else None

    def list(self, item):
        return [item() for _ in range(self.uint())]

    def value(self, layout):
        """Reads that many raw bytes, a tuple of fields, a list of items, or whatever a function reads."""
        match layout:
            case int():
                return self.read(layout)
            case tuple():
                return tuple(self.value(it) for it in layout)
            case [item]:
                return self.list(lambda: self.value(item))
        return layout(self)


def optional(layout):
    return lambda fields: fields.optional(lambda: fields.value(layout))


def one_of(*layouts):
    return lambda fields: fields.value(layouts[fields.uint()])


def encoded(layout):
    """Reads a value, and returns its bytes."""

    def read(fields):
        start, _ = fields.tell(), fields.value(layout)
        return fields.getvalue()[start : fields.tell()]

    return read


def counted(data):
    require(len(data) < 128, "golden data has only short texts")
    return bytes([len(data)]) + data


# B. Identities


def recovery_seed(text):
    code = "".join(line for line in text.splitlines() if not line.startswith("#")).replace("-", "")
    standard = str.maketrans("0123456789ABCDEFGHJKMNPQRSTVWXYZ", "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")
    secret = base64.b32decode(code.translate(standard) + "AAAA")[:16]
    return KDF(secret, "muster recovery v1", "seed")


def signing_key(seed):
    return SigningKey(KDF(seed, "muster device v1", "sign"))


def age_identity(seed):
    secret = bech32.convertbits(KDF(seed, "muster device v1", "age"), 8, 5)
    return pyrage.x25519.Identity.from_str(bech32.bech32_encode("age-secret-key-", secret).upper())


# C. Envelopes

Envelope = namedtuple("Envelope", "id author seq prev")


def verify_record(workspace, record):
    length, check, signed = int.from_bytes(record[:4], "big"), record[4:12], record[12:]
    require(length == len(signed) and check == H(signed)[:8], "a record is damaged")
    head, content, signature = signed[:142], signed[142:-64], signed[-64:]
    is_bare = len(content) == 32
    require(is_bare or len(content) in range(272, 262_161, 256), "a record has a wrong length")
    version, author, prev, kind = head[0], head[1:33], head[37:69], head[85]
    seq = int.from_bytes(head[33:37], "big")
    what = f"envelope {seq} of {author[:4].hex()}"
    require(version == 1 and seq >= 1 and (seq == 1) == (prev == bytes(32)), f"{what} has a wrong head")
    require(not is_bare or kind == 5, f"{what} can't be bare")

    digest = content if is_bare else D("muster envelope content v1", content)
    is_genesis = (seq, kind) == (1, 0) and D("muster envelope v1", bytes(32) + head + digest) == workspace
    envelope_id = workspace if is_genesis else D("muster envelope v1", workspace + head + digest)
    check_signature(author, envelope_id, signature, what)
    return Envelope(envelope_id, author, seq, prev)


def verify_chains(workspace, records):
    """Returns the envelopes by id. A replica would wait at a gap, but golden data has none."""
    envelopes = {it.id: it for it in (verify_record(workspace, record) for record in records)}
    require(workspace in envelopes, "the genesis is missing")
    for it in envelopes.values():
        before = envelopes.get(it.prev)
        is_linked = it.seq == 1 or before and (before.author, before.seq) == (it.author, it.seq - 1)
        require(is_linked, f"envelope {it.seq} of {it.author[:4].hex()} isn't linked")
    return envelopes


def open_record(record, keys):
    """Returns the payload; `None` if the record is bare, or its key isn't among `keys`."""
    head, content = record[12:154], record[154:-64]
    key, nonce = keys.get(head[86:118]), head[118:]
    return decrypt(content, head, nonce, key).rstrip(b"\0")[:-1] if key and len(content) > 32 else None


def of_kind(records, *kinds):
    return [it for it in records if it[97] in kinds]


# D. Key distribution

ID = TEXT = BYTES = Postcard.bytes
UINT = BOOL = Postcard.uint


def control_keys(workspace, records, seed):
    """Returns, by id, the keys that the keys stream gives the device with `seed`."""
    device, public = bytes(signing_key(seed).verify_key), D("muster keys stream v1", workspace)
    keys, links = {}, []
    for record in of_kind(records, 3):
        payload = Postcard(open_record(record, {H(public): public}))
        _version, wraps, more = payload.value((1, [(ID, ID, BYTES)], [(ID, ID, BYTES)]))
        keys |= {key: pyrage.decrypt(sealed, [age_identity(seed)]) for key, to, sealed in wraps if to == device}
        links += more
    while usable := [it for it in links if it[0] in keys and it[1] not in keys]:
        for newer, older, sealed in usable:
            keys[older] = decrypt(sealed[24:], b"muster key link v1" + newer + older, sealed[:24], keys[newer])
    return keys


# E. Operations

CARD = (ID, TEXT, 32, TEXT, optional(ID))
CUTOFF = (ID, [ID])
PINS = ([(ID, [ID])], [(ID, [TEXT])], TEXT, [ID])
SIGNED = (encoded(PINS), 32, 32, encoded(optional(TEXT)))
SIGNATURE = (TEXT, BYTES)

OPERATIONS = {
    "Genesis": (TEXT, TEXT, CARD, CARD, 16),
    "Invite": (ID, UINT, optional(ID), [TEXT], UINT, TEXT),
    "RevokeInvite": ID,
    "Request": (ID, CARD, TEXT, BYTES),
    "Admit": (ID, CARD, TEXT, BYTES),
    "Refuse": ID,
    "CreateAssessment": (ID, TEXT, TEXT),
    "OpenReview": (ID, TEXT, UINT, optional(TEXT), [(ID, TEXT)], optional((TEXT, BOOL))),
    "Assign": (ID, ID, [TEXT], [TEXT]),
    "LaneKey": (ID, ID, ID, optional(32)),
    "Submit": (ID, [ID], BOOL),
    "Reveal": (ID, [(ID, optional(32), [ID])]),
    "Finish": (ID, SIGNED, [ID], optional(SIGNATURE)),
    "ChangeKey": (ID, 32, optional((ID, TEXT))),
    "SetRole": (ID, UINT, [CUTOFF]),
    "Remove": (ID, [CUTOFF]),
    "Revoke": CUTOFF,
    "Recover": (CARD, ID, BYTES),
    "AskToSign": (ID, [ID], [ID]),
    "Sign": (ID, ID, SIGNATURE),
    "EraseNotes": (ID, [ID]),
    "Rename": (one_of((), ID, ID, ID, ID, ID), TEXT),
    "SetDue": (ID, optional(TEXT)),
    "RemoveReview": ID,
    "RestoreReview": ID,
    "ReplaceRecovery": CARD,
    "ExcludeAnswers": (ID, ID),
    "ApproveDevice": ID,
    "SetSync": one_of(one_of((), (), (), (TEXT, optional(TEXT))), optional(TEXT)),
    "WithdrawFreeText": (ID, ID, [ID]),
    "Erase": ID,
    "DecideWork": (ID, [ID], UINT),
    "ChooseSide": [ID],
    "CorrectReview": (ID, TEXT),
    "DiscardCorrection": ID,
    "DeliverReply": (ID, CARD, encoded((ID, ID, ID, [ID], UINT, UINT)), BYTES),
}

# Golden data is made with the command line.
ONLY_IN_THE_WINDOW = {"RestoreReview", "EraseNotes"}

Operation = namedtuple("Operation", "author parents name fields")


def read_history(workspace, records, seed):
    """Returns the operations by id, except those under a key of another side of a dispute."""
    keys, history = control_keys(workspace, records, seed), {}
    for record in of_kind(records, 0):
        if payload := open_record(record, keys):
            envelope, content = verify_record(workspace, record), Postcard(payload)
            parents, _at, number = content.value(([ID], UINT, UINT))
            # An operation of a later version has no effect, but remains a parent.
            name, layout = list(OPERATIONS.items())[number] if number < len(OPERATIONS) else ("Unknown", Postcard.read)
            history[envelope.id] = Operation(envelope.author, parents, name, content.value(layout))
            require(not content.read(), f"bytes follow a {name}")
    return history


def verify_history(workspace, history):
    """Checks the parents, the proofs of invited devices, and the signatures under reviews."""
    for it in history.values():
        require(set(it.parents) <= set(history), f"a parent of a {it.name} is missing")
        match it.name, it.fields:
            case "Request" | "Admit" | "DeliverReply", (invite, card, claim, proof):
                context = "muster reply v1" if it.name == "DeliverReply" else "muster join v1"
                device, recipient, endpoint, name, recorder = card
                holder = device + endpoint + H(recipient) + H(name) + (recorder or b"")
                digest = D(context, workspace + invite + holder + H(claim))
                check_signature(invite, digest, proof[:64], f"a {it.name}")
                check_signature(device, digest, proof[64:], f"a {it.name}")
            case "Finish", (review, state, _replaces, signature) if signature:
                verify_sign_off(workspace, review, state, it.author, *signature)
            case "Sign", (review, finish, signature):
                verify_sign_off(workspace, review, history[finish].fields[1], it.author, *signature)


def verify_sign_off(workspace, review, state, device, note, proof):
    listed, inputs, result, tier = state
    subject = b"".join(map(counted, [b"muster sign-off v1", workspace, review]))
    claim = subject + inputs + result + D("muster pins v1", listed) + tier + counted(note)
    check_signature(device, D("muster statement v1", claim), proof, "a finished review")


# G. Bundles


def open_bundle(bundle, identity):
    """Returns the workspace, the records, and the buckets and short ids that the signed receipt lists."""
    version = bundle[12]
    require(bundle[:12] == b"MUSTERBUNDLE" and version in (4, 5, 6), "this is no bundle of format 3, 4 or 5")
    outer = Postcard(bundle[13:])
    workspace, *_ = outer.bytes(), outer.uint(), outer.uint(), outer.optional(outer.bytes), outer.uint()
    cover = bundle[13 : 13 + outer.tell()]
    outer.bytes()  # The notice.
    inner = Postcard(pyrage.decrypt(outer.read(), [identity]))
    require(inner.uint() == version, "the versions differ")
    require(inner.read(len(cover)) == cover, "the covers differ")
    records, _files = inner.list(inner.bytes), inner.list(inner.bytes)

    require(inner.uint(), "the bundle has no receipt")
    device, written, start = inner.bytes(), inner.uint(), inner.tell()
    inner.optional(inner.bytes)  # The key.
    buckets = inner.value([(8, UINT, 12)])
    listed, _files = inner.list(lambda: inner.read(8)), inner.list(lambda: inner.read(8))
    inner.list(lambda: (inner.bytes(), inner.bytes()))  # The fingerprints.
    fields = inner.getvalue()[start : inner.tell()]
    signature = inner.bytes()
    if version > 4:
        fields += inner.read(1)  # The format.
        start = inner.tell()
        if inner.list(lambda: (inner.bytes(), inner.uint())):  # The numbers of unsent answers.
            fields += inner.getvalue()[start : inner.tell()]
    require(not inner.read(), "bytes follow the receipt")
    content = H(b"\x20" + device + fields)
    digest = D("muster receipt v1", workspace + written.to_bytes(8, "big") + content)
    check_signature(device, digest, signature, "the receipt")
    return workspace, records, (buckets, listed)


def verify_bundle(workspace, records, holdings):
    envelopes, (buckets, listed) = verify_chains(workspace, records), holdings
    rest = set(envelopes)
    for group, number, digest in buckets:
        bucket = sorted((it.seq, it.id) for it in envelopes.values() if (it.author[:8], it.seq // 64) == (group, number))
        ids = [it for _, it in bucket]
        require(D("muster index bucket v1", b"".join(ids))[:12] == digest, "a bucket differs from the receipt")
        rest -= set(ids)
    require(sorted(it[:8] for it in rest) == listed, "the envelopes differ from the receipt")
    return envelopes


# H. Signatures and reports


def issuer_code(device):
    digest = D("muster issuer v1", device)
    return "-".join(f"{int.from_bytes(digest[at : at + 5], 'big') % 100_000:05}" for at in range(0, 30, 5))


def verify_report(data, code):
    """Returns the fingerprint that the report's sign-offs cover."""

    def canonical(value):
        return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode()

    def check_statement(device, statement, signature, what):
        check_signature(bytes.fromhex(device), D("muster statement v1", statement), bytes.fromhex(signature), what)

    report = json.loads(data)
    require(canonical(report) == data, "the report isn't canonical")
    body, signature = report.pop("body"), report.pop("signature")
    require(issuer_code(bytes.fromhex(report["author"])) == code, "the report is from another issuer")
    require(not any("/" in key for key in body), "a key of the report hides a question")
    parts = {f"questions/{n:05}": it for n, it in enumerate(body.pop("questions"))} | body
    digests = {name: D("muster report part v1", canonical(it)).hex() for name, it in parts.items()}
    require(digests == report["digests"], "a part of the report was changed")
    check_statement(report["author"], canonical(report), signature, "the report")

    [proof] = (it["proof"] for it in body["sign_off"]["people"])
    ids = b"".join(counted(bytes.fromhex(proof[it])) for it in ("workspace", "review"))
    inputs, result, pinned = (bytes.fromhex(proof[it]) for it in ("inputs", "result", "pinned"))
    tier = b"\x01" + counted(proof["tier"].encode()) if proof["tier"] else b"\x00"
    claim = counted(b"muster sign-off v1") + ids + inputs + result + pinned + tier + counted(proof["note"].encode())
    check_statement(proof["device"], claim, proof["signature"], "the sign-off")
    letters = D("muster fingerprint v1", inputs + tier)[:8].hex("-", 2)
    return letters.translate(str.maketrans("0123456789abcdef", "ACFHJKMNPQRTUWXY"))


# I. The data folder


def read_log(golden, data="data"):
    [folder] = (golden / data / "workspaces").iterdir()
    log = sqlite3.connect((folder / "log.sqlite").resolve().as_uri() + "?immutable=1", uri=True)
    return bytes.fromhex(folder.name), [record for [record] in log.execute("SELECT record FROM envelope")]


def read_seed(key_file):
    return bytes.fromhex(re.search(r"^seed (\w+)", key_file.read_text(), re.MULTILINE)[1])


def read_signing_key(golden):
    [key_file] = golden.glob("data/workspaces/*/key")
    return signing_key(read_seed(key_file))


def read_bundle(golden):
    identity = age_identity(recovery_seed((golden / "recovery-code.txt").read_text("utf-8")))
    return open_bundle((golden / "ben.muster-bundle").read_bytes(), identity)


def read_operations(golden):
    seed = recovery_seed((golden / "operations-code.txt").read_text("utf-8"))
    workspace, records, holdings = open_bundle((golden / "operations.muster-bundle").read_bytes(), age_identity(seed))
    verify_bundle(workspace, records, holdings)
    return workspace, read_history(workspace, records, seed)


# J. The signed copy

Edit = namedtuple("Edit", "parents entries")


def read_edits(records, keys):
    """Returns the edits of all dossiers by id."""
    edits = {}
    for record in of_kind(records, 2):
        author, stream, previous = record[13:45], record[81:97], None
        listed = zlib.decompressobj(wbits=-15).decompress(open_record(record, keys))
        for follows, edit in Postcard(listed).value([(BOOL, BYTES)]):
            edit = b"\x01" + counted(previous) + edit if follows else edit
            parents, start, _at, entries = Postcard(edit).value(([ID], UINT, UINT, [(TEXT, TEXT)]))
            previous = start.to_bytes(4, "big") + D("muster document edit v1", stream + author + edit)[:28]
            edits[previous] = Edit(parents, entries)
    return edits


def pinned_entries(edits, heads):
    pinned, waiting = set(), list(heads)
    while waiting:
        edit = waiting.pop()
        require(edit in edits, "a pinned edit is missing")
        if edit not in pinned:
            pinned.add(edit)
            waiting += edits[edit].parents
    # An edit sorts after its ancestors, and a signer overwrites every earlier copy.
    return {key.decode(): value for edit in sorted(pinned) for key, value in edits[edit].entries}


def signed_copies(history, edits):
    """Yields the figures that each finish covers; none for one of format 3."""
    reviews = [op[:16].hex() for op, it in history.items() if it.name == "OpenReview"]
    for finish in [it for it in history.values() if it.name == "Finish"]:
        review, (pins, _inputs, _result, tier), *_ = finish.fields
        entries = pinned_entries(edits, Postcard(pins).value(PINS)[-1])
        if header := json.loads(entries.get(f'{{"copy":"{review.hex()}"}}', "null")):
            require(header["builds_on"] in [None, *reviews], "a copy builds on no review")
            nodes = {}
            for number in range(header["parts"]):
                nodes |= json.loads(entries[f'{{"copy-part":["{review.hex()}",{number}]}}'])
            tier = Postcard(tier).value(optional(TEXT))
            yield header | {"review": review.hex(), "tier": tier and tier.decode(), "nodes": nodes}


def verify_reviews(workspace, records, seed):
    """Checks the history and the edits that it pins, and returns the signed copies."""
    history = read_history(workspace, records, seed)
    verify_history(workspace, history)
    return list(signed_copies(history, read_edits(records, control_keys(workspace, records, seed))))


def print_copies(bundle, key_file):
    seed = read_seed(key_file)
    workspace, records, holdings = open_bundle(bundle.read_bytes(), age_identity(seed))
    verify_bundle(workspace, records, holdings)
    print(json.dumps(verify_reviews(workspace, records, seed)))


def verify_series(golden):
    for folder in sorted(golden.glob("*/workspaces/*")):
        data = folder.parent.parent.name
        workspace, records = read_log(golden, data)
        verify_reviews(workspace, records, read_seed(folder / "key"))
        print(f"{data}: {len(verify_chains(workspace, records))} envelopes")


def main(golden):
    if golden.name.endswith("-series"):
        return verify_series(golden)
    workspace, history = read_operations(golden)
    verify_history(workspace, history)
    names = {it.name for it in history.values()}
    missing = set(OPERATIONS) - ONLY_IN_THE_WINDOW - names
    require(not missing, f"the golden data lacks {sorted(missing)}")
    print(f"history: {len(history)} operations of {len(names)} kinds")
    found = {"log": verify_chains(*read_log(golden)), "bundle": verify_bundle(*read_bundle(golden))}
    for name, envelopes in found.items():
        print(f"{name}: {len(envelopes)} envelopes in {len({it.author for it in envelopes.values()})} chains")
    code = issuer_code(bytes(read_signing_key(golden).verify_key))
    fingerprint = verify_report((golden / "report.json").read_bytes(), code)
    require(fingerprint == (golden / "fingerprint.txt").read_text().strip(), "the fingerprint differs")
    print(f"report: issuer {code}, fingerprint {fingerprint}")


if __name__ == "__main__":
    try:
        (print_copies if len(sys.argv) > 2 else main)(*map(Path, sys.argv[1:]))
    except Invalid as problem:
        sys.exit(f"invalid: {problem}")
