#!/usr/bin/env python3
"""A bad line between two network namespaces, for kernels without netem: every packet takes a while, every so many-th is
lost, by lot. Usage: bad-line.py NAMESPACE NAMESPACE LOSS_PERCENT DELAY_MS; each gets an interface called `wire`."""

import ctypes
import fcntl
import heapq
import os
import random
import select
import struct
import sys
import time

CLONE_NEWNET, TUNSETIFF, IFF_TAP, IFF_NO_PI = 0x40000000, 0x400454CA, 0x0002, 0x1000
libc = ctypes.CDLL(None, use_errno=True)


def enter(path):
    with open(path) as space:
        if libc.setns(space.fileno(), CLONE_NEWNET) != 0:
            sys.exit(f"bad-line: {path} can't be entered")


def wire(name):
    enter(f"/var/run/netns/{name}")
    end = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(end, TUNSETIFF, struct.pack("16sH14x", b"wire", IFF_TAP | IFF_NO_PI))
    return end


def main():
    left, right, loss, delay = sys.argv[1], sys.argv[2], float(sys.argv[3]) / 100, float(sys.argv[4]) / 1000
    ends = [wire(left), wire(right)]
    dice = random.Random(7)
    under_way, count, lost = [], 0, 0
    print("ready", flush=True)
    while True:
        now = time.monotonic()
        while under_way and under_way[0][0] <= now:
            _, _, to, frame = heapq.heappop(under_way)
            try:
                os.write(to, frame)
            except OSError:
                pass
        wait = max(0.0, under_way[0][0] - now) if under_way else 1.0
        for end in select.select(ends, [], [], wait)[0]:
            frame = os.read(end, 65536)
            count += 1
            if dice.random() < loss:
                lost += 1
                continue
            other = ends[1] if end == ends[0] else ends[0]
            heapq.heappush(under_way, (time.monotonic() + delay, count, other, frame))


main()
