#!/usr/bin/env python3
"""Checks that the usual mistakes in a stream program get a readable compile error. The arguments are the compiler and its flags."""

import subprocess
import sys

PROGRAM = """
#include "mapreduce/datastream/connectors/collection.h"
#include "mapreduce/datastream/stream.h"
using namespace tusk::stream;
struct Misspelt {
  using Output = int;
  void Process(int, auto& context) { context.SetTimer(5); }
  void onTimer(Time, auto&) {}
};
struct Unlisted {
  using Output = int;
  int threshold = 0;
  ValueState<int> listed, forgotten{Expires{}};
  template <class Self> static auto States(Self& self) { return std::tie(self.listed); }
  void Process(int, auto&) {}
};
void Pipeline(Environment& env) {
  const auto numbers = env.From(std::make_shared<Collection<int>>(std::vector<Collection<int>::Item>{}));
  const auto keyed = numbers.KeyBy([](int number) { return number; });
  keyed.Process(Misspelt{});
  keyed.Process(Unlisted{});
  numbers.Map([](const std::string& text) { return text; });
}
"""
MESSAGES = ["The timer callback is misspelt", "is missing from States", "The function of Map must take the stream's record type"]


def main() -> int:
    compiled = subprocess.run([*sys.argv[1:], "-fsyntax-only", "-xc++", "-"], input=PROGRAM, capture_output=True, text=True, check=False)
    errors = [line for line in compiled.stderr.splitlines() if "error" in line and "static" in line]
    missing = [message for message in MESSAGES if not any(message in error for error in errors)]
    if missing:
        print(f"{compiled.stderr}\nThe compiler did not report: {missing}")
    return 1 if missing else 0


if __name__ == "__main__":
    sys.exit(main())
