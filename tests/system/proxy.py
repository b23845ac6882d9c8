"""An HTTP proxy that only opens tunnels, and only after a login. It prints the target of each.

usage: proxy.py HOST:PORT USER:PASSWORD
"""

import asyncio
import base64
import sys

HOST, PORT = sys.argv[1].rsplit(":", 1)
LOGIN = b"Basic " + base64.b64encode(sys.argv[2].encode())


async def copy(reader, writer):
    try:
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
    finally:
        writer.close()


async def serve(reader, writer):
    head = await reader.readuntil(b"\r\n\r\n")
    method, target, _ = head.split(b"\r\n")[0].decode().split()
    if method != "CONNECT":
        status = "405 Method Not Allowed"
    elif LOGIN not in head:
        status = "407 Proxy Authentication Required"
    else:
        try:
            far_reader, far_writer = await asyncio.open_connection(*target.rsplit(":", 1))
        except OSError:
            status = "502 Bad Gateway"
        else:
            print(target, flush=True)
            writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
            await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer), return_exceptions=True)
            return
    writer.write(f"HTTP/1.1 {status}\r\nContent-Length: 0\r\n\r\n".encode())
    writer.close()


async def main():
    await (await asyncio.start_server(serve, HOST, PORT)).serve_forever()


asyncio.run(main())
