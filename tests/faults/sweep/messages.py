"""As much of the request channel, the data port and Cap'n Proto as it takes to name a call and to answer it (docs/developing/formats)."""
import re
import struct
from typing import NamedTuple

from local_cluster import ROOT

HEADER = struct.Struct("<IHHQII")
REPLY, ERROR = 1, 3
NOT_FOUND, DEADLINE_EXCEEDED, IO_ERROR = 2, 12, 16
DECLARATIONS = (ROOT / "dfs/protocol/methods.h").read_text() + (ROOT / "dfs/namenode/backup_service.h").read_text()
METHODS = {int(number): name for number, name in re.findall(r'\{\s*(\d+),\s*"(\w+)"', DECLARATIONS)}
# These are the members of the union in DataRequest.
BLOCK_REQUESTS = ("block_write", "block_read", "block_checksum", "block_length", "block_open", "block_copy")
FAR_POINTER = 2


class Frame(NamedTuple):
    method: int
    flags: int
    request_id: int
    deadline_ms: int
    trace: int
    body: bytes

    def encode(self):
        return HEADER.pack(len(self.body), *self[:-1]) + self.body

    def answer(self, flags, segment):
        return self._replace(flags=flags, deadline_ms=0, body=struct.pack("<II", 0, len(segment) // 8) + segment)

    def empty_reply(self):
        return self.answer(REPLY, bytes(8))

    def error_reply(self, code):
        text = b"an injected I/O failure\0"
        # The root is a struct with one word of data and a pointer to the list of bytes that follows it.
        return self.answer(ERROR, struct.pack("<IHHQII", 0, 1, 1, code, 1, len(text) << 3 | 2) + text)

    def paths(self):
        return [path.decode() for path in re.findall(rb"(?<=\0)/[ -~]{2,}(?=\0)", self.body)]

    def root(self):
        count = struct.unpack_from("<I", self.body)[0] + 1
        start = (count // 2 + 1) * 8
        segments = []
        for words in struct.unpack_from(f"<{count}I", self.body, 4):
            segments.append(self.body[start:start + words * 8])
            start += words * 8
        return follow(segments, 0, 0)


class Struct(NamedTuple):
    """`start` counts words, and `sizes` is the upper half of the pointer that leads here."""
    segments: list
    segment: int
    start: int
    sizes: int

    def first_word(self):
        return struct.unpack_from("<Q", self.segments[self.segment], self.start * 8)[0]

    def pointer(self, index):
        return follow(self.segments, self.segment, self.start + (self.sizes & 0xffff) + index)

    def structs(self, index):
        tag = self.pointer(index)
        if not tag.sizes:
            return []
        count, data, pointers = struct.unpack_from("<IHH", self.segments[tag.segment], tag.start * 8)
        return [tag._replace(start=tag.start + 1 + i * (data + pointers), sizes=data) for i in range(count >> 2)]


def follow(segments, segment, word):
    lower, upper = struct.unpack_from("<iI", segments[segment], word * 8)
    if lower & 3 == FAR_POINTER:
        return follow(segments, upper, lower >> 3)
    return Struct(segments, segment, word + 1 + (lower >> 2), upper)


def paths_of_blocks(request, reply):
    """Maps the ids of the blocks in a LocationsReply to their files."""
    files = reply.root().structs(2) or [reply.root()]
    return {block.pointer(0).first_word(): path for path, file in zip(request.paths(), files) for block in file.structs(1)}


def decode_block_request(segment):
    """Returns the kind of a DataRequest and the id of its block."""
    request = follow([segment], 0, 0)
    return BLOCK_REQUESTS[request.first_word() & 0xffff], request.pointer(0).pointer(0).first_word()
