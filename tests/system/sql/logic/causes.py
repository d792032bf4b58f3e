"""What is known to differ from PostgreSQL. Each has its sentence in docs/sql/differences.md, word for word."""
import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from sql_servers import Answer

SENTENCES = Path(__file__).resolve().parents[4] / "docs/sql/differences.md"
DATA, STATEMENT = "22", "42"  # classes of SQLSTATE


@dataclass
class Known:
    sentence: str
    applies: Callable[[str, Answer, Answer], bool]  # to a statement, our answer and PostgreSQL's


def evaluated(_: str, ours: Answer, theirs: Answer) -> bool:
    return {ours.sqlstate[:2], theirs.sqlstate[:2]} in ({"", DATA}, {STATEMENT, DATA})


CAUSES = [
    Known("An error in a value, such as a division by zero, is raised only if the value is needed", evaluated),
]


def known(sql: str, ours: Answer, theirs: Answer) -> str:
    """The sentence of the first cause that explains the difference, or nothing."""
    return next((cause.sentence for cause in CAUSES if cause.applies(sql, ours, theirs)), "")


def undocumented() -> list[str]:
    text = re.sub(r"\s+", " ", SENTENCES.read_text())
    return [cause.sentence for cause in CAUSES if cause.sentence not in text]
