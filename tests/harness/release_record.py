"""The results of tests/release in this checkout, so that a run of many hours can continue after a failure or an interruption."""

import json
from dataclasses import asdict, dataclass
from pathlib import Path


@dataclass(frozen=True)
class SuiteResult:
    name: str
    command: str
    commit: str
    passed: bool
    seconds: int


class ReleaseRecord:
    """A file with one result per line, as JSON. The last line about a suite counts."""

    def __init__(self, path: Path) -> None:
        self.path = path
        lines = path.read_text(encoding="utf-8").splitlines() if path.exists() else []
        try:
            results = [SuiteResult(**json.loads(line)) for line in lines]
        except (ValueError, TypeError) as error:
            raise SystemExit(f"tests/release: cannot read the earlier results in {path}: {error}. Remove the damaged line, or the file.") from error
        self.latest = {result.name: result for result in results}

    def has_passed(self, name: str, command: str) -> bool:
        """A run with other counts, such as a smaller share, does not stand for this one."""
        result = self.latest.get(name)
        return result is not None and result.passed and result.command == command

    def add(self, result: SuiteResult) -> None:
        self.latest[result.name] = result
        with self.path.open("a", encoding="utf-8") as file:
            file.write(json.dumps(asdict(result)) + "\n")
