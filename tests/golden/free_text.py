"""Lists the free text in a bundle that a device can decrypt with all its keys, by docs/protocol.md and with none of Muster's code.

usage: free_text.py BUNDLE KEY_FILE     The bundle must be for that device, and the key file unprotected.
"""

import re
import sys
from pathlib import Path

import pyrage
from nacl.bindings import crypto_aead_xchacha20poly1305_ietf_decrypt as decrypt
from verify import KDF, D, H, Postcard, age_identity, open_bundle, require, verify_bundle

CONTROL, KEYS, FREE_TEXT, PERSONAL_KEY = 0, 3, 5, 6
SCOPES = ["answers", "confidential", "discussion", "plan"]


# C. Envelopes


def payloads(records, keys, *kinds):
    """Yields the stream and the payload of each record that isn't bare and whose key is among `keys`."""
    for record in records:
        head, content = record[12:154], record[154:-64]
        stream, kind, key, nonce = head[69:85], head[85], head[86:118], head[118:]
        if kind in kinds and key in keys and len(content) > 32:
            yield stream, decrypt(content, head, nonce, keys[key]).rstrip(b"\0")[:-1]


# D. Key distribution


def unwrap(sealed, identity):
    try:
        return [pyrage.decrypt(sealed, [identity])]
    except pyrage.DecryptError:
        return []


def personal_keys(payload, keys, identity):
    fields = Postcard(payload)
    _key, is_for_levels = fields.bytes(), fields.uint()
    _ids, _proof, _is_new = [fields.bytes() for _ in range(2 + is_for_levels)], fields.read(32), fields.uint()
    group, sealed = fields.optional(lambda: (fields.bytes(), fields.bytes())) or (None, None)
    if group in keys:
        yield from unwrap(sealed, age_identity(KDF(keys[group], "muster bundle v1", "control key")))
    for _device, sealed in fields.list(lambda: (fields.bytes(), fields.bytes())):
        yield from unwrap(sealed, identity)
    require(not fields.read(), "bytes follow a personal key")


def next_keys(records, keys, identity):
    """Yields everything that may be a key and that `keys` or `identity` lead to."""
    for _, payload in payloads(records, keys, KEYS):
        require(payload[0] == 2, "a keys payload has another version")
        fields = Postcard(payload[1:])
        wraps, links = (fields.list(lambda: [fields.bytes() for _ in range(3)]) for _ in range(2))
        for _key, _device, sealed in wraps:
            yield from unwrap(sealed, identity)
        for newer, older, sealed in links:
            if newer in keys:
                yield decrypt(sealed[24:], b"muster key link v1" + newer + older, sealed[:24], keys[newer])
    for _, payload in payloads(records, keys, PERSONAL_KEY):
        yield from personal_keys(payload, keys, identity)
    # Any operation might publish a key, so every 32 bytes of each are tried.
    for _, payload in payloads(records, keys, CONTROL):
        yield from (payload[at : at + 32] for at in range(len(payload) - 31))


def all_keys(workspace, records, identity):
    keys, found = {}, {D("muster keys stream v1", workspace)}
    while found:
        keys |= {H(it): it for it in found}
        found = set(next_keys(records, keys, identity)) - set(keys.values())
    return keys


# F. Free text


def read_text(stream, payload):
    fields = Postcard(payload)
    scope, _ = fields.uint(), fields.bytes()
    scope_bytes, member = payload[: fields.tell()], fields.bytes()
    require(stream == D("muster words stream v1", scope_bytes + member)[:16], "a text is in another stream")
    subject, _ = fields.uint(), fields.bytes()
    if subject == 0:
        fields.uint()  # The field of the answer.
    text, _at, _number = fields.bytes().decode(), fields.uint(), fields.uint()
    _level, _replaces, _replaces_sealed = fields.optional(fields.bytes), fields.list(fields.bytes), fields.uint()
    require(not fields.read(), "bytes follow a text")
    return f"{SCOPES[scope]}:{text}"


def main(bundle, key_file):
    identity = age_identity(bytes.fromhex(re.search(r"^seed (\w+)", key_file.read_text(), re.MULTILINE)[1]))
    workspace, records, listed = open_bundle(bundle.read_bytes(), identity)
    verify_bundle(workspace, records, listed)
    print(*sorted(read_text(*it) for it in payloads(records, all_keys(workspace, records, identity), FREE_TEXT)))


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
