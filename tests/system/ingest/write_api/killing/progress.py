"""How far a writer has come, in a file: for itself after it was killed, and for the reader."""
from __future__ import annotations

import json
from dataclasses import asdict, dataclass, field
from pathlib import Path


@dataclass
class Progress:
    """Rows are numbered from 1. Always visible <= released <= sent, and appended <= sent."""

    streams: list[str] = field(default_factory=list)  # of the round that it is in
    base: int = 0  # the last row of the rounds before
    sent: int = 0  # noted before the request
    appended: int = 0  # noted after the reply
    released: int = 0  # readers may see so many: noted before the request that shows them
    visible: int = 0  # readers must see so many: noted after its reply

    @staticmethod
    def read(file: Path) -> Progress:
        return Progress(**json.loads(file.read_text()))

    def write(self, file: Path) -> None:
        new = file.with_suffix(".new")
        new.write_text(json.dumps(asdict(self)))
        new.replace(file)
