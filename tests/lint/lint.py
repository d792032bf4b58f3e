#!/usr/bin/env python3
"""Checks the rules of the house that a compiler cannot: layering, public interfaces, build lists, names, sizes, macros, links in the documents.

usage: tests/lint/lint.py [--root DIR]      prints one line for each finding; exit code 1 if there is any
       tests/lint/lint.py --self-test       checks the checks on planted mistakes
"""
import argparse
import os
import re
import sys
import tempfile

from layers import LAYERS, include_violation, layout_violation, placement_violation
from sql_concatenation import concatenation_violation

MACROS = {"TUSK_TRY", "TUSK_CO_TRY", "TUSK_ASSIGN", "TUSK_CO_ASSIGN", "TUSK_FAULT_POINT"}
# Programs that are written against libhdfs use these of its header.
LIBHDFS_MACROS = {"EINTERNAL", "ELASTIC_BYTE_BUFFER_POOL_CLASS"}
MAX_LINES = 600
ACCEPTS = r"::accept\(|\baccept4\(|\basync_accept\("
ADMITS = r"\b(AdmitOrRefuse|CheckPeer|IsSameUser|TrustsAddress)\("
# "Thread:     any", as the aligned list at the head of a header has it.
ALIGNED_LABEL = r"[A-Z][a-z]+: {2,}\S"
EMPTY_NAMES = re.compile(r"(^|_)(utils?|helpers?|misc|stuff)(_|\.|$)")


class Lint:
    def __init__(self, root):
        self.root = root
        self.findings = []

    def say(self, path, line, text):
        self.findings.append(f"{path}:{line}: {text}")

    def files(self, *endings):
        for top in sorted(os.listdir(self.root)):
            if top.startswith(".") or top == "build" or not os.path.isdir(os.path.join(self.root, top)):
                continue
            for folder, _, names in os.walk(os.path.join(self.root, top)):
                for name in sorted(names):
                    if name.endswith(endings):
                        yield os.path.relpath(os.path.join(folder, name), self.root)

    def read(self, path):
        with open(os.path.join(self.root, path), encoding="utf-8", errors="replace") as file:
            return file.read()

    def check_layers(self, path, text):
        if finding := placement_violation(path):
            self.say(path, 1, finding)
            return
        for number, line in enumerate(text.splitlines(), 1):
            match = re.match(r'\s*#include "([^"]+)"', line) or re.match(r'\s*using \w+ = import "/?([a-z]+/[^"]+)"', line)
            if not match or match.group(1).startswith("capnp/"):
                continue
            target = match.group(1).split("/")
            if target[0] not in LAYERS:
                if path.endswith(".capnp"):
                    continue  # a neighbour in the same folder
                if target[0] == "glog":
                    self.say(path, number, f'write #include <{match.group(1)}>: quotes are for our own headers')
                    continue
                self.say(path, number, f'include "{match.group(1)}" is not written from the root of the repository')
                continue
            if finding := include_violation(path, match.group(1)):
                self.say(path, number, finding)

    def check_built(self, path):
        folder = os.path.dirname(path)
        while True:
            lists = os.path.join(self.root, folder, "CMakeLists.txt")
            if os.path.exists(lists):
                with open(lists, encoding="utf-8") as file:
                    listed = re.sub(r"#.*", "", file.read())
                name = os.path.relpath(path, folder) if folder else path
                pattern = os.path.join(os.path.dirname(name), "*" + os.path.splitext(name)[1])  # as file(GLOB) has it
                if re.search(r"(^|[\s(/])(" + re.escape(name) + "|" + re.escape(pattern) + r")($|[\s)])", listed):
                    return
            if not folder:
                break
            folder = os.path.dirname(folder)
        self.say(path, 1, "no CMakeLists.txt lists this file: nobody builds it")

    def check_text(self, path, text):
        name = os.path.basename(path)
        lines = text.splitlines()
        if EMPTY_NAMES.search(name):
            self.say(path, 1, "the name tells nothing; call the file by its concept")
        if len(lines) > MAX_LINES and "Long because" not in "\n".join(lines[:30]):
            self.say(path, len(lines), f"{len(lines)} lines: split it, or write `// Long because ...` at its head")
        if path.endswith(".h"):
            if "#pragma once" not in text:
                self.say(path, 1, "a header begins with its purpose and #pragma once")
            if not lines or not lines[0].startswith("//"):
                self.say(path, 1, "a header opens with a comment: purpose, invariants, thread, recovery, owner")
        for number, line in enumerate(lines, 1):
            define = re.match(r"\s*#\s*define\s+(\w+)", line)
            allowed = MACROS | LIBHDFS_MACROS if path == "dfs/capi/hdfs.h" else MACROS
            if define and define.group(1) not in allowed and not define.group(1).endswith("_") and not re.match(r"[A-Z]+_[A-Z_]*VERSION", define.group(1)):
                if path.split("/")[0] != "tests" and not define.group(1).startswith(("BOOST_", "PCRE2_", "TOML_")):
                    self.say(path, number, f"macro {define.group(1)}: the code base has five ({', '.join(sorted(MACROS))})")
            if path.endswith((".cc", ".h")) and re.search(r"\b(if|while|for) ?\([^;]*\bco_await\b[^;]*\)\s*(\{|co_return|return|break|continue|;|$)", line) \
                    and not re.search(r"\b(if|while|for) ?\([^()]*(\([^()]*\)[^()]*)*\)\s*[^{;]*co_await", line):
                self.say(path, number, "co_await inside a condition: g++ 12 miscompiles the coroutine frame; await into a local first")
            if re.search(ACCEPTS, line) and not path.startswith("tests/") and not re.search(ADMITS, text):
                self.say(path, number, "this accepts a connection from anybody; pass it to net::AdmitOrRefuse")
            if re.search(r"\bDCHECK\w*\(", line):
                self.say(path, number, "the release build, which CI tests, does not evaluate DCHECK; use CHECK")
            if re.search(r"\b(TODO|FIXME|XXX|HACK)\b", line):
                self.say(path, number, "an unfinished place; finish it or write an issue")
            if path.startswith("tests/unit/") and re.search(r"sleep_for|sleep_until|usleep\(|[^a-zA-Z_]sleep\(", line):
                self.say(path, number, "a unit test does not sleep: use SimulatedClock, or wait for the condition")

    def check_comments(self, path, text):
        """A formatter that reflows comments leaves lists and tables as one paragraph."""
        above = ""
        for number, line in enumerate(text.splitlines(), 1):
            comment = re.match(r"\s*// ?(.*)", line)
            here = comment.group(1) if comment else ""
            if re.search(r"[.;,)\w] " + ALIGNED_LABEL, here):
                self.say(path, number, "a list in a comment has become one paragraph: begin a line with each label")
            elif re.match(ALIGNED_LABEL, above) and re.match(r"[a-z(]", here):
                self.say(path, number, "a label's text in a comment goes on below the text, not below the label")
            above = here

    def check_documents(self):
        for path in list(self.files(".md")) + [n for n in sorted(os.listdir(self.root)) if n.endswith(".md")]:
            text = self.read(path)
            for number, line in enumerate(text.splitlines(), 1):
                for target in re.findall(r"\]\(([^)#\s]+)(?:#[^)]*)?\)", line):
                    # A rule of Kerberos, RULE:[...](...), only looks like a link.
                    if re.match(r"[a-z]+:", target) or line.startswith("RULE:"):
                        continue
                    if not os.path.exists(os.path.normpath(os.path.join(self.root, os.path.dirname(path), target))):
                        self.say(path, number, f"link to {target}, which does not exist")
                if re.search(r"PATH=\S*build/\w+/bin:\$PATH", line):
                    self.say(path, number, "hides the system's grep, join and top behind the example jobs; write PATH=$PATH:...")
                # The tour names code as `dir/file.cc` `Function`: both must be there.
                for source, symbol in re.findall(r"`([a-z_]+/[\w/]+\.(?:cc|h|capnp))`(?:[ ,:]+`([A-Za-z_:~]+)(?:\(\))?`)?", line):
                    full = os.path.join(self.root, source)
                    if not os.path.exists(full):
                        self.say(path, number, f"names {source}, which does not exist")
                    elif symbol and symbol.split("::")[-1] not in self.read(source):
                        self.say(path, number, f"names {symbol} in {source}, which is not there")

    def run(self):
        for path in self.files(".h", ".cc", ".capnp"):
            text = self.read(path)
            self.check_layers(path, text)
            self.check_text(path, text)
            self.check_comments(path, text)
            if finding := concatenation_violation(path, text):
                self.say(path, 1, finding)
            if path.endswith(".cc"):
                self.check_built(path)
        for path in self.files(""):
            if finding := layout_violation(path, lambda directory: os.path.isdir(os.path.join(self.root, directory))):
                self.say(path, 1, finding)
        self.check_documents()
        return self.findings


PLANTED = {
    "dfs/CMakeLists.txt": "tusk_library(x SOURCES a.cc)",
    "dfs/a.cc": '#include "mapreduce/api/job.h"\n',
    "mapreduce/CMakeLists.txt": "tusk_library(y SOURCES io/b.cc map/c.cc)",
    "mapreduce/map/c.cc": '#include "mapreduce/submit/plan.h"\n',
    "mapreduce/client/d.h": '// x\n#pragma once\n#include "mapreduce/datastream/main.h"\n',
    "mapreduce/datastream/checkpoint/e.h": '// x\n#pragma once\n#include "mapreduce/datastream/runtime/task.h"\n',
    "mapreduce/unlisted/f.h": "// x\n#pragma once\n",
    "sqlgateway/server/gateway/g.h": '// x\n#pragma once\n#include "sqlgateway/server/worker/session.h"\n',
    "mapreduce/io/b.cc": '#include "dfs/namenode/secret.h"\n#include "dfs/client/file_system.h"\n',
    "common/string_utils.h": "// x\n#pragma once\n",
    "common/bare.h": "int x;\n",
    "common/flat.h": "// What it is. Errors:   none, so far as is known. Thread:   any.\n// Owner:   whoever\n// made it.\n#pragma once\n",
    "common/macro.h": "// x\n#pragma once\n#define FOO 1\n",
    "common/forgotten.cc": "// TODO: later\n",
    "common/statement.cc": """Run("DROP TABLE " + text::QuoteSqlName(a)); Run("USE `" + b + "`");\n""",
    "common/port.cc": "int fd = accept4(listening, nullptr, nullptr, 0);\n",
    "common/invariant.cc": "DCHECK_EQ(a, b);\n",
    "common/wait.cc": "void f() { if (!co_await x()) co_return; }\n",
    "tests/unit/a_test.cc": "sleep_for(1s);\n",
    "docs/developing/tour.md": "[x](missing.md) and `dfs/a.cc` `NoSuchFunction` and `dfs/gone.cc`\nexport PATH=$PWD/build/release/bin:$PATH\n",
}
EXPECTED = ["dfs may not depend on mapreduce", "may not depend on mapreduce/submit", "may not depend on mapreduce/datastream:",
            "may not depend on mapreduce/datastream/runtime", "has no place", "has SQL sessions", "evaluate DCHECK", "from anybody",
            "not in a public interface",
            "tells nothing", "opens with a comment", "become one paragraph", "not below the label", "#pragma once", "macro FOO", "unfinished", "inside a condition", "nobody builds",
            "does not sleep", "link to missing.md", "NoSuchFunction", "dfs/gone.cc", "hides the system's grep", "outside a template (found 2, allowed 0)"]
# Each row has a misplaced file, or a file with a forbidden include, and the finding that it must cause.
for planted_path, planted_header, planted_finding in [
    ("sqlgateway/values/types/a.h", "sqlgateway/storage/files/b.h", "sqlgateway/values may not depend on sqlgateway/storage"),
    ("sqlgateway/storage/files/b.h", "sqlgateway/storage/catalog/c.h", "storage/files may not depend on sqlgateway/storage/catalog"),
    ("sqlgateway/engine/a.h", "", "sqlgateway/engine has no place"),
    ("sqlgateway/tools/unlisted/a.h", "", "sqlgateway/tools/unlisted has no place"),
    ("ingest/load/a.h", "sqlgateway/language/analyzer/b.h", "not in a public interface of sqlgateway"),
    ("console/web/a.h", "", "console has no place among the layers"),
    ("cluster/console/unlisted/a.h", "", "cluster/console/unlisted has no place"),
    ("cluster/console/web/a.h", "cluster/console/sql/b.h", "cluster/console/web may not depend on cluster/console/sql"),
    ("cluster/console/sql/b.h", "cluster/launcher/c.h", "cluster/console may not depend on cluster/launcher"),
    ("tests/kafka/run", "", "tests/kafka is outside the layout"),
    ("tests/system/kafka/run", "", "tests/system/kafka is outside the layout"),
    ("tests/system/loose.py", "", "tests/system/loose.py is outside the layout"),
    ("tests/faults/sweep", "", "tests/faults/sweep is outside the layout"),
    ("tests/unit/sqlgateway/gateway/a_test.cc", "", "tests/unit mirrors the source"),
    ("tests/system/sql/loose.test", "", "no suite runs this file"),
]:
    PLANTED[planted_path] = "// x\n#pragma once\n" + (f'#include "{planted_header}"\n' if planted_header else "")
    EXPECTED.append(planted_finding)


def self_test():
    with tempfile.TemporaryDirectory() as root:
        for path, text in PLANTED.items():
            os.makedirs(os.path.join(root, os.path.dirname(path)), exist_ok=True)
            with open(os.path.join(root, path), "w", encoding="utf-8") as file:
                file.write(text)
        found = "\n".join(Lint(root).run())
        missed = [text for text in EXPECTED if text not in found]
        wrong = [line for line in found.splitlines() if "file_system.h" in line]
        for text in missed:
            print(f"lint missed a planted mistake: {text}")
        return 1 if missed or wrong else 0


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--root", default=os.path.normpath(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..")))
    parser.add_argument("--self-test", action="store_true")
    options = parser.parse_args()
    if options.self_test:
        return self_test()
    findings = Lint(options.root).run()
    print("\n".join(findings) if findings else "lint: no findings")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
