"""Carries out a plan of failures. It answers the questions of intercept.c, and is a proxy in front of the test cluster's NameNode."""
import asyncio
import contextlib
import functools
import socket
import struct
import subprocess
import threading
from pathlib import Path

import messages
from calls import Call, Verdict
from unsynced import UnsyncedBytes, lose_bytes

NAMENODE_PORT = 8020
MAX_QUESTION_BYTES = 16384


async def read_frames(reader):
    with contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
        while True:
            length, *fields = messages.HEADER.unpack(await reader.readexactly(messages.HEADER.size))
            yield messages.Frame(*fields, await reader.readexactly(length))


class Injector:
    """Acts on the processes that have `environment`. Its threads run until the test exits."""

    def __init__(self, root, namenode_host):
        library = root / "intercept.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("intercept.c")], check=True)
        self.environment = {"LD_PRELOAD": str(library), "SWEEP_ROOT": str(root)}
        self.root, self.host = root, namenode_host
        self.unsynced = UnsyncedBytes()
        self.plan = None
        self.lock = threading.Lock()
        self.proxies = {}
        self.relays = set()
        self.block_paths = {}
        self.listener = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        self.listener.bind(str(root / "injector"))
        self.listener.listen(socket.SOMAXCONN)
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        threading.Thread(target=self.serve_questions, daemon=True).start()

    @contextlib.contextmanager
    def following(self, plan):
        self.unsynced = UnsyncedBytes()
        self.plan = plan
        try:
            yield
        finally:
            with self.lock:
                self.plan = None

    def decide(self, call):
        with self.lock:
            return self.plan.decide(call) if self.plan else Verdict.PASS

    def serve_questions(self):
        with self.listener:
            while True:
                with self.listener.accept()[0] as connection, contextlib.suppress(ConnectionError):
                    if question := connection.recv(MAX_QUESTION_BYTES):
                        program, kind, subject = question.split(b"\0", 2)
                        connection.send(struct.pack("i", self.answer(program.decode(), kind.decode(), subject)))

    def answer(self, program, kind, subject):
        if kind == "proxy":
            return self.proxy_port(program)
        if kind == "block_request":
            kind, block = messages.decode_block_request(subject)
            return self.decide(Call(program, kind, "" if kind == "block_write" else self.block_paths.get(block, "")))
        call = Call(program, kind, subject.decode())
        path = self.root / call.subject.lstrip("/")
        if kind == "disk_close":
            return self.close_file(call, path)
        verdict = self.decide(call)
        if kind == "disk_write":
            self.unsynced.note_write(path)
        elif kind == "disk_sync" and verdict == Verdict.PASS:
            self.unsynced.take_safe_size(path)
        return verdict

    def close_file(self, call, path):
        safe_size = self.unsynced.take_safe_size(path)
        verdict = Verdict.PASS if safe_size is None else self.decide(call)
        if verdict != Verdict.PASS:
            lose_bytes(path, safe_size)
        return verdict

    def proxy_port(self, program):
        """Each program has a port of its own, by which the proxy knows who calls."""
        if program not in self.proxies:
            starting = asyncio.start_server(functools.partial(self.relay, program), self.host, 0)
            self.proxies[program] = asyncio.run_coroutine_threadsafe(starting, self.loop).result()
        return self.proxies[program].sockets[0].getsockname()[1]

    async def relay(self, program, requests, client):
        # The loop refers to its tasks only weakly.
        self.relays.add(asyncio.current_task())
        with contextlib.closing(client), contextlib.suppress(ConnectionError):
            replies, namenode = await asyncio.open_connection(self.host, NAMENODE_PORT)
            pending = {}
            await asyncio.gather(self.relay_requests(program, requests, client, namenode, pending), self.relay_replies(replies, client, pending))
        self.relays.remove(asyncio.current_task())

    async def relay_requests(self, program, requests, client, namenode, pending):
        async for request in read_frames(requests):
            kind = messages.METHODS.get(request.method)
            verdict = self.decide(Call(program, kind, next(iter(request.paths()), ""))) if kind else Verdict.PASS
            if verdict == Verdict.FAIL:
                client.write(request.error_reply(messages.IO_ERROR).encode())
            elif verdict == Verdict.SWALLOW:
                reply = request.error_reply(messages.NOT_FOUND) if kind in ("stat", "locations") else request.empty_reply()
                client.write(reply.encode())
            else:
                pending[request.request_id] = request, verdict
                namenode.write(request.encode())
        namenode.close()

    async def relay_replies(self, replies, client, pending):
        async for reply in read_frames(replies):
            request, verdict = pending.pop(reply.request_id)
            if messages.METHODS.get(request.method) == "locations" and reply.flags == messages.REPLY:
                self.block_paths |= messages.paths_of_blocks(request, reply)
            client.write((request.error_reply(messages.DEADLINE_EXCEEDED) if verdict == Verdict.LOSE_REPLY else reply).encode())
        client.close()
