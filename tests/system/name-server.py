"""A name server for tests. Usage: name-server.py ADDRESS LABEL=IP...

It answers IPv4 queries by the first label of the name, and all others with no record.
"""

import socket
import struct
import sys

HEADER_SIZE, TYPE_A, CLASS_IN = 12, 1, 1
RESPONSE_FLAGS, POINTER_TO_NAME, TTL = 0x8180, 0xC000 + HEADER_SIZE, 60

addresses = dict(argument.split("=") for argument in sys.argv[2:])
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind((sys.argv[1], 53))
print("ready", flush=True)
while True:
    query, client = server.recvfrom(1500)
    question = query[HEADER_SIZE : query.index(0, HEADER_SIZE) + 5]
    address = addresses.get(question[1 : 1 + question[0]].decode().lower())
    records = []
    if address and struct.unpack("!HH", question[-4:]) == (TYPE_A, CLASS_IN):
        records.append(struct.pack("!HHHIH", POINTER_TO_NAME, TYPE_A, CLASS_IN, TTL, 4) + socket.inet_aton(address))
    header = query[:2] + struct.pack("!5H", RESPONSE_FLAGS, 1, len(records), 0, 0)
    server.sendto(header + question + b"".join(records), client)
