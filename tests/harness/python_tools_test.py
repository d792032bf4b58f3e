"""Tests which versions python_tools asks for, with a Python whose pip only prints its arguments."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

FAKE_PYTHON = r"""#!/bin/sh
[ "$1" = -m ] || exec echo "$@"
mkdir -p "$4/bin"
printf '#!/bin/sh\necho "$@"\n' >"$4/bin/pip"
chmod +x "$4/bin/pip"
"""


@pytest.mark.parametrize(("newest", "expected"), [("", "client[extra]==1.0 held==2.0 old==0.1"), ("1", "client[extra] held==2.0 old==0.1")])
def test_the_newest_versions_replace_the_pins_that_give_no_reason(tmp_path: Path, newest: str, expected: str) -> None:
    script = shutil.copy(Path(__file__).with_name("python_tools"), tmp_path)
    (tmp_path / "python_packages.txt").write_text("client==1.0\nheld==2.0  # The next one is broken.\nold==3.0\n")
    python = tmp_path / "python"
    python.write_text(FAKE_PYTHON)
    python.chmod(0o755)
    environment = os.environ | {"PYTHON": str(python), "XDG_CACHE_HOME": str(tmp_path), "TUSK_TEST_NEWEST": newest}
    printed = subprocess.check_output([script, tmp_path / "link", "client[extra]", "held", "old==0.1"], env=environment, text=True)
    assert printed.endswith(f" {expected}\n")
