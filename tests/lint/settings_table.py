#!/usr/bin/env python3
"""Makes the list of all settings in docs/settings.md from what `tusk config` says.

usage: settings_table.py TUSK            writes the list into docs/settings.md
       settings_table.py TUSK --check    exit code 1 when the document's list is another one
"""
import itertools
import json
import os
import subprocess
import sys
from pathlib import Path

DOCUMENT = Path(__file__).resolve().parents[2] / "docs/settings.md"
BEGIN, END = "<!-- the list: made by tests/lint/settings_table.py -->\n", "<!-- its end -->\n"


def listing(tusk: str) -> str:
    """Defaults only: neither a file nor the environment has a say."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("TUSK_")}
    said = subprocess.run([tusk, "config", "--json"], env=environment, stdout=subprocess.PIPE, text=True, check=True).stdout
    rows = []
    for section, settings in itertools.groupby(json.loads(said), lambda setting: setting["name"].partition(".")[0]):
        rows.append(f"\n### {section}\n\n")
        for setting in settings:
            default = f" ({setting['value']})" if setting["value"] else ""
            live = " *Live.*" if setting["live"] else ""
            rows.append(f"- `{setting['name']}`{default}: {setting['help']}{live}\n")
    return "".join(rows) + "\n"


def main() -> int:
    document = DOCUMENT.read_text(encoding="utf-8")
    before, rest = document.split(BEGIN)
    wanted = before + BEGIN + listing(sys.argv[1]) + END + rest.split(END)[1]
    if "--check" not in sys.argv[2:]:
        DOCUMENT.write_text(wanted, encoding="utf-8")
    elif wanted != document:
        print("docs/settings.md has another list than the program: run tests/lint/settings_table.py TUSK", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
