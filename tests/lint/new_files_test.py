"""Plants findings in a small repository, to see that tidy.py and type_check.py report those of new files, and only those. Run tests/lint/python first."""

import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ENDLESS = "inline void {}() {{\n  int i = 0;\n  while (i < 1) {{\n  }}\n}}\n"


class NewFiles(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        shutil.copy(HERE.parents[1] / ".clang-tidy", self.root)
        self.write(".gitignore", "/build/\n")
        self.write("dfs/old.h", "#pragma once\n" + ENDLESS.format("OldHeader"))
        self.write("dfs/old.cc", '#include "dfs/old.h"\n' + ENDLESS.format("OldSource"))
        self.write("cluster/old.py", "count: int = 'one'\n")
        self.git("init")
        self.commit()
        self.git("tag", "baseline")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *arguments], cwd=self.root, check=True, capture_output=True)

    def commit(self):
        self.git("add", ".")
        self.git("commit", "-m", "test")

    def check(self, script, *arguments):
        command = [HERE / script, "--root", self.root, "--baseline", "baseline", *arguments]
        done = subprocess.run(command, env=os.environ | {"XDG_CACHE_HOME": str(self.root / "build")}, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr

    def tidy(self, *arguments):
        batch = self.root / "build/release/all_batch_0.cc"
        self.write(batch, "".join(f'#include "{source.relative_to(self.root)}"\n' for source in sorted(self.root.glob("*/*.cc"))))
        entry = {"file": str(batch), "command": f"g++ -I{self.root} -std=c++20 -Werror -Wno-restrict -c {batch}"}
        self.write("build/release/compile_commands.json", json.dumps([entry]))
        return self.check("tidy.py", *arguments)

    def test_a_finding_in_a_new_source_fails_with_its_line_on_every_run(self):
        self.write("ingest/a.cc", '#include "dfs/old.h"\nint a;\n')
        self.write("ingest/b.cc", ENDLESS.format("New"))
        self.commit()
        for _ in range(2):
            code, output = self.tidy()
            self.assertEqual(code, 1, output)
            self.assertRegex(output, r"(?m)^ingest/b.cc:3:3: error: .*bugprone-infinite-loop")
            self.assertNotIn("dfs/old", output)

    def test_a_new_header_is_checked_although_only_an_old_source_includes_it(self):
        self.write("ingest/new.h", ENDLESS.format("New"))
        self.write("dfs/old.cc", '#include "ingest/new.h"\n' + ENDLESS.format("OldSource"))
        code, output = self.tidy()
        self.assertEqual(code, 1, output)
        self.assertIn("ingest/new.h:3:3: error:", output)
        self.assertNotIn("dfs/old", output)

    def test_moved_files_stay_exempt(self):
        self.git("mv", "dfs/old.cc", "dfs/renamed.cc")
        self.git("mv", "cluster/old.py", "cluster/renamed.py")
        self.write("dfs/renamed.cc", (self.root / "dfs/renamed.cc").read_text() + "int added;\n")
        self.commit()
        self.assertEqual(self.tidy(), (0, "tidy: 0 new files in 0 units; 0 unchanged, 0 clean, 0 with findings\n"))
        self.assertEqual(self.check("type_check.py"), (0, ""))

    def test_a_file_that_is_rewritten_and_then_moved_stays_exempt(self):
        self.write("cluster/old.py", "name: str = 2\n")
        self.commit()
        self.git("mv", "cluster/old.py", "cluster/renamed.py")
        self.commit()
        self.assertEqual(self.check("type_check.py"), (0, ""))

    def test_a_clean_unit_is_checked_again_only_when_its_header_changes(self):
        self.write("ingest/new.h", "int New();\n")
        self.write("ingest/new.cc", '#include "ingest/new.h"\n')
        self.assertIn("no time was left for 1 units", self.tidy("--seconds", "0")[1])
        self.assertIn("0 unchanged, 1 clean", self.tidy()[1])
        self.assertIn("1 unchanged, 0 clean", self.tidy()[1])
        self.write("ingest/new.h", ENDLESS.format("New"))
        self.assertEqual(self.tidy()[0], 1)

    def test_new_python_is_type_checked_and_only_tools_need_annotations(self):
        self.write("tests/harness/shared.py", "def f(x):\n    return x\n")
        self.write("tests/suite/cases.py", "def f(x):\n    return x\n")
        self.write("tests/other/run", "#!/usr/bin/env python3\nname: str = 1\n")
        code, output = self.check("type_check.py")
        self.assertEqual(code, 1, output)
        self.assertEqual(sorted(line.split(": error")[0] for line in output.splitlines()), ["tests/harness/shared.py:1", "tests/other/run:2"])
