"""What Pig's compiler promises beyond the rows of Apache Pig: its messages, the size and form of its SQL, and Sawzall's aggregators."""
import subprocess
import tempfile
import unittest
from pathlib import Path

import pytest
from local_cluster import BIN

pytestmark = pytest.mark.ci
PROGRAM = BIN / "tusk_pig"
ROWS = 2000
# k is "a" in half of the rows, "b" in a quarter, and unique in the others. n counts from 1.
LOAD = "a = LOAD 'in.txt' AS (k:chararray, n:int);\n"


class CompilerTest(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / "in.txt").write_text("".join(f"{['a', 'a', 'b', f'k{n}'][n % 4]}\t{n}\n" for n in range(1, ROWS + 1)))

    def run_script(self, text):
        (self.home / "s.pig").write_text(LOAD + text)
        return subprocess.run([PROGRAM, "-x", "local", "s.pig"], cwd=self.home, capture_output=True, text=True, timeout=120, check=False)

    def lines(self, text):
        result = self.run_script(text)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout.splitlines()

    def fails(self, text, message):
        result = self.run_script(text)
        self.assertNotEqual(result.returncode, 0, text)
        self.assertIn(message, result.stderr)
        return result


class Messages(CompilerTest):
    def test_a_mistake_is_named_with_its_place_before_anything_runs(self):
        for statement, message in [
            ("b = FOREACH a GENERATE kk;", "line 3, column 24: there is no field kk in (k: chararray,n: int); did you mean k?"),
            ("b = FOREACH a GENERATE $2;", "line 3, column 24: there is no field $2"),
            ("b = FILTER aa BY n > 1;", "line 3, column 12: the alias aa is not defined; did you mean a?"),
            ("b = FOREACH a GENERATE com.example.Score(k);", "line 3, column 24: the function com.example.Score is not built in"),
            ("b = FOREACH a GENERATE upper(k);", "did you mean UPPER?"),
            ("b = FOREACH a GENERATE UPPER(n);", "UPPER takes (chararray), but got (int)"),
            ("b = FOREACH a GENERATE SUM(n);", "SUM takes a bag"),
            ("b = FOREACH (GROUP a ALL) GENERATE SUM(a.k);", "SUM takes a bag of numbers"),
            ("b = FOREACH a GENERATE k + n;", "cannot apply + to chararray and int"),
            ("b = FOREACH a GENERATE k, n AS k;", "two fields have the name k"),
            ("b = FOREACH a GENERATE (bigdecimal)n;", "the type bigdecimal is not supported"),
            ("b = FILTER a BY n;", "a condition must be boolean"),
            ("b = FOREACH a GENERATE *; j = JOIN a BY k, b BY n;", "the keys have the types chararray and int"),
            ("b = a; j = JOIN a BY k, b BY k; c = FOREACH j GENERATE n;", "the name n fits both a::n and b::n"),
            ("b = LOAD 'in.txt'; j = JOIN a BY k LEFT, b BY $0;", "this outer join needs the schema of b"),
            ("b = ORDER (GROUP a BY k) BY a;", "cannot order by a bag"),
        ]:
            with self.subTest(statement):
                self.assertEqual(self.fails(f"DUMP a;\n{statement}", message).stdout, "")

    def test_a_number_whose_type_has_been_lost_is_not_ordered_as_text(self):
        union = "b = UNION (FOREACH a GENERATE n), (FOREACH a GENERATE n, k);\n"
        self.fails(union + "c = ORDER b BY $0; DUMP c;", "line 3, column 16: cannot tell whether to order")
        self.assertEqual(self.lines(union + "c = LIMIT (ORDER (FOREACH b GENERATE (int)$0) BY $0 DESC) 1; DUMP c;"), [f"({ROWS})"])


class Queries(CompilerTest):
    def test_aggregates_build_no_bag(self):
        sql = "\n".join(self.lines("""
            b = a;
            g = FILTER (COGROUP a BY k, b BY k) BY COUNT(a) > 1 AND NOT IsEmpty(b);
            c = FOREACH g {
              f = FILTER a BY n > 3; d = DISTINCT f.n; e = FOREACH b GENERATE n * 2 AS m; o = ORDER a BY n DESC; l = LIMIT o 3;
              GENERATE COUNT(d), SUM(e.m), AVG(f.n), SIZE(b), l, TOP(2, 1, b), FLATTEN(b);
            };
            EXPLAIN c;"""))
        self.assertIn("count(DISTINCT", sql)
        self.assertNotIn("list(", sql)

    def test_sql_is_proportional_to_the_script(self):
        for name, script in {
            "unions": lambda n: "b = a; a = UNION a, b;\n" * n + "EXPLAIN a;",
            "nested aliases": lambda n: "b = FOREACH a { x = n + n; " + "x = x + x; " * n + "GENERATE x; }; EXPLAIN b;",
            "nested calls": lambda n: f"b = FOREACH a GENERATE {'SIZE((chararray)' * n}k{')' * n}; EXPLAIN b;",
            "nested bags": lambda n: "b = FOREACH (GROUP a ALL) { a = FOREACH a GENERATE n + n AS n; " + "a = FOREACH a GENERATE n + n AS n; " * n
                                     + "GENERATE SUM(a.n); }; EXPLAIN b;",
        }.items():
            with self.subTest(name):
                short, long = (len("".join(self.lines(script(n)))) for n in (10, 20))
                self.assertLess(long, 3 * short)

    def test_a_long_script_runs(self):
        script = "a = FOREACH a GENERATE k, n + n - n + 1 AS n; a = FILTER a BY n > 0;\n" * 300
        self.assertEqual(self.lines(script + "b = FOREACH (GROUP a ALL) GENERATE MIN(a.n); DUMP b;"), ["(301)"])

    def test_all_readers_see_the_same_random_rows(self):
        lines = self.lines("""
            b = FOREACH a GENERATE n, RANDOM() AS r;
            SPLIT b INTO low IF r < 0.5, high OTHERWISE;
            x = FOREACH low GENERATE n; y = FOREACH high GENERATE n; z = UNION x, y;
            DUMP x; DUMP y;
            sh echo and
            DUMP z;""")
        everything = sorted(f"({n})" for n in range(1, ROWS + 1))
        self.assertEqual((sorted(lines[:ROWS]), sorted(lines[ROWS + 1:])), (everything, everything))

    def test_samples_are_independent_and_of_the_right_size(self):
        # The bounds are more than eight standard deviations away.
        line, = self.lines("b = SAMPLE a 0.5; c = SAMPLE b 0.5; d = FOREACH (COGROUP b ALL, c ALL) GENERATE COUNT(b), COUNT(c); DUMP d;")
        half, quarter = map(int, line.strip("()").split(","))
        self.assertTrue(800 < half < 1200 and 330 < quarter < 670, line)

    def test_a_random_filter_comes_before_the_join(self):
        lines = self.lines("""b = FOREACH (RANK a) GENERATE $0 % 100 AS k; c = FILTER (DISTINCT b) BY RANDOM() < 0.5; d = JOIN c BY k, b BY k;
                              e = FOREACH (GROUP d BY $0) GENERATE COUNT(d); DUMP e;""")
        self.assertEqual(set(lines), {"(20)"})


class Sawzall(CompilerTest):
    def summary(self, expression):
        """Returns the texts of the values, once from a group and once from a bag that has been built."""
        lines = self.lines(f"""
            g = GROUP a ALL; b = FOREACH g GENERATE FLATTEN({expression}); DUMP b;
            h = FOREACH g GENERATE a; c = FOREACH h GENERATE FLATTEN({expression}); DUMP c;""")
        values = [line.strip("()") for line in lines]
        return values[:len(values) // 2], values[len(values) // 2:]

    def test_maximum_and_most_frequent(self):
        self.assertEqual(self.summary("MAXIMUM(2, a.n)"), (["2000", "1999"],) * 2)
        self.assertEqual(self.summary("MOST_FREQUENT(2, a.k)"), (["a", "b"],) * 2)

    def test_unique_and_quantile_are_close(self):
        for values in self.summary("UNIQUE(a.k)"):
            self.assertAlmostEqual(int(values[0]), ROWS / 4 + 2, delta=ROWS / 16)
        for values in self.summary("QUANTILE(5, a.n)"):
            for value, expected in zip(values, (0, 500, 1000, 1500, 2000), strict=True):
                self.assertAlmostEqual(float(value), expected, delta=20)

    def test_quantile_has_exact_ends(self):
        ends = self.summary("QUANTILE(2, a.n)")
        self.assertEqual(ends, (["1.0", "2000.0"],) * 2)

    def test_sample_of_takes_different_rows(self):
        first, second = self.summary("SAMPLE_OF(10, a.n)")
        self.assertEqual((len(set(first)), len(set(second))), (10, 10))
        self.assertNotEqual(first, second)
