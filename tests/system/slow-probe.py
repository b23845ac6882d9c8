"""Passes connections on to a relay, and holds back iroh's latency probe as a slow line would.

usage: slow-probe.py PORT RELAY_PORT SECONDS
"""

import asyncio
import sys

PORT, RELAY_PORT, SECONDS = int(sys.argv[1]), int(sys.argv[2]), float(sys.argv[3])


async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    try:
        while data := await reader.read(65536):
            if data.startswith(b"GET /ping"):
                await asyncio.sleep(SECONDS)
            writer.write(data)
            await writer.drain()
    finally:
        writer.close()


async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    far_reader, far_writer = await asyncio.open_connection("127.0.0.1", RELAY_PORT)
    await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer), return_exceptions=True)


async def main() -> None:
    server = await asyncio.start_server(serve, port=PORT)
    print("ready", flush=True)
    await server.serve_forever()


asyncio.run(main())
