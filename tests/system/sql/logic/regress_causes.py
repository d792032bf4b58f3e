"""The causes for which a statement of PostgreSQL's regression files may return another value in Tusk."""

import zlib
from pathlib import Path

MANUAL = Path(__file__).resolve().parents[4] / "docs/sql/differences.md"

# Each cause has words that docs/sql/differences.md must contain, and the fingerprints of its statements, which the report shows.
CAUSES = {
    "Rows that tie in the `ORDER BY` of a window":
        "c16b8d8e 277c8d8c 449232d4 0a058be2 01de5549 f47d4e74 119984b8 51e6ac75 2f98287e e6bad7b7 2fac54f7 dcf75292 6797de24 b0524a3a "
        "9460a42d 1081b28e 17a7c609 d9c46d51 4fff3faa 769155ac 9d42b212 2709d69b 0d0bf727 feaf1807 209dc3bf",
    "`pg_enum.enumsortorder` is the position of a label":
        "3cc90a88 9afb36fe",
    "The fields of a table's row have the names that its alias gives them":
        "3f6d208a",
    "An aggregate without `ORDER BY`":
        "40b08ee2 b6245f68 dcfec33a 903272a6 f2fd9ae8 4b766ef8 50250813 dbee9bc1 5f2ade71 593bdbe1",
    "A back reference to a group that has matched an empty string":
        "51f85650",
}


def fingerprint(sql: str) -> str:
    return f"{zlib.crc32(' '.join(sql.split()).encode()):08x}"


def undocumented_causes() -> list[str]:
    manual = MANUAL.read_text()
    return [words for words in CAUSES if words not in manual]


def documented_cause(sql: str) -> str:
    """Returns the manual's words about the statement, or an empty string."""
    return next((words for words, statements in CAUSES.items() if fingerprint(sql) in statements.split()), "")
