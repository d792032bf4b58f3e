"""The bytes that programs have written to local files without syncing them, which a failed close loses, as on NFS."""
import contextlib
import os
from pathlib import Path


class UnsyncedBytes:
    """Files are known by their inodes, so that a rename hides no loss. A file that has no name any more is left alone."""

    def __init__(self) -> None:
        self.safe_sizes: dict[int, int] = {}

    def note_write(self, path: Path) -> None:
        with contextlib.suppress(FileNotFoundError):
            status = path.stat()
            if path.is_file():
                self.safe_sizes.setdefault(status.st_ino, status.st_size)

    def take_safe_size(self, path: Path) -> int | None:
        """Returns the file's size before its unsynced writes, if it has any, and forgets them."""
        try:
            return self.safe_sizes.pop(path.stat().st_ino, None)
        except FileNotFoundError:
            return None


def lose_bytes(path: Path, safe_size: int) -> None:
    with contextlib.suppress(FileNotFoundError):
        os.truncate(path, min(safe_size, path.stat().st_size))
