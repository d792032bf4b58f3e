"""Finds SQL that is quoted outside a template of common/text/sql_template.h. sql_concatenation.txt lists the files that may have some."""

import re
from pathlib import Path

# Any call counts, also without a + beside it, because its result is a plain string.
QUOTING_CALL = r"\b(?:QuoteSql(?:Name|String|NameIfNeeded)|dialect::Identifier)\("
# This matches a literal that opens a quote after a keyword, as in "SELECT * FROM \"" + name.
QUOTING_BY_HAND = r"""\b(?:SELECT|FROM|JOIN|INTO|TABLE|UPDATE|WHERE|AS|USE|SET|LIKE)(?: [\w.]+ =)? (?:'|`|\\")"\s*\+"""
LINES = Path(__file__).with_suffix(".txt").read_text().splitlines()
ALLOWED = {path: int(count) for path, count in (line.split() for line in LINES if not line.startswith("#"))}


def count_quoting(path: str, text: str) -> int:
    if path.startswith(("tests/", "common/text/sql_")):
        return 0
    return len(re.findall(f"{QUOTING_CALL}|{QUOTING_BY_HAND}", text))


def concatenation_violation(path: str, text: str) -> str | None:
    found, allowed = count_quoting(path, text), ALLOWED.get(path, 0)
    if found <= allowed:
        return None
    return f"quotes SQL outside a template (found {found}, allowed {allowed}); use FormatSql of common/text/sql_template.h"
