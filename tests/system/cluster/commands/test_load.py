"""`tusk load` makes the right table, or none."""
import gzip
import json
import subprocess
import unittest

import pytest
from local_cluster import LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci

HEADER, ROWS = "item,day,weight\n", "bolt,2026-01-31,2.5\nnut,2026-02-01,1200\n"
COLUMNS = [{"name": "item", "type": "text"}, {"name": "day", "type": "date"}, {"name": "weight", "type": "double precision"}]


class Load(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--no-console", nodes=1))

    def write(self, content, name="parts.csv"):
        (self.cluster.scratch / name).write_bytes(content if isinstance(content, bytes) else content.encode())
        return name

    def assert_loads(self, *words, table="parts", **options):
        self.assertEqual(json.loads(self.cluster.tusk("load", "--json", *words, **options)), {"table": table, "rows": 2, "columns": COLUMNS})
        rows = self.cluster.csv_rows(f"SELECT * FROM {table} ORDER BY 1")
        self.cluster.csv_rows(f"DROP TABLE {table}")
        self.assertEqual(rows, ROWS.splitlines())

    def assert_refused(self, pattern, *words, **options):
        self.assertRegex(self.cluster.refused("load", *words, **options), pattern)
        self.assertEqual(self.cluster.csv_rows("SELECT to_regclass('parts') IS NULL"), ["t"])

    def test_all_forms_give_the_same_table(self):
        self.assert_loads(self.write(HEADER + ROWS))
        self.assert_loads(self.write("Parts in stock\n\n" + HEADER + ROWS))
        self.assert_loads(self.write("item;day;weight\r\nbolt;31.01.2026;2,5\r\nnut;01.02.2026;1.200\r\n".encode("utf-16")))
        self.assert_loads(self.write(gzip.compress((HEADER + ROWS).encode()), "2026.05 Ann's [*].CSV.gz"), table="t_2026_05_ann_s")
        self.assert_loads("-", "--table", 'public."a;""b"', stdin=HEADER + ROWS, table='"a;""b"')
        self.assert_loads(self.write(ROWS, "order.txt"), "--columns", "item,day,weight", table='"order"')
        self.assert_loads(self.write(HEADER.upper() + ROWS), "--normalize-names")
        self.cluster.tusk("load", self.write(HEADER + ROWS, "source.csv"))
        for name in ("parts.parquet", "parts.avro", "parts.json"):
            self.cluster.csv_rows(f"COPY source TO 'dfs:///{name}'")
            self.cluster.tusk("dfs", "-get", "-f", f"/{name}", name)
            self.assert_loads(name)
            self.assert_refused("delim.* does not apply", name, "--delimiter", ";")

    def test_units_and_other_headers_are_named(self):
        self.assert_refused("parts.csv, line 2: .*,,kg.* units.*--skip 2 --header false", self.write(HEADER + ",,kg\n" + ROWS))
        self.assert_loads("parts.csv", "--skip", "2", "--header", "false", "--columns", "item,day,weight")
        self.assertIn(": 3\n", self.cluster.tusk("load", "parts.csv", "--keep-headings", "--table", "with_units"))
        self.assert_refused("(?s)a row of units.*--skip N", self.write(HEADER + "name,ISO,kg\n" + ROWS))
        self.assert_refused("line 4: .*units", self.write("Parts in stock\n\n" + HEADER + ",,kg\n" + ROWS))
        self.assert_refused("(?s)may be a title.*--skip N", self.write("Parts in stock\n\n" + HEADER + "name,ISO,kg\n" + ROWS))
        self.assert_refused("line 4: .*repeats the header", self.write((HEADER + ROWS) * 2))
        self.assert_refused("line 3: .*repeats the header", self.write("name,city\nann,oslo\n" * 2))
        self.assert_refused("line 4: .*another header", self.write(HEADER + ROWS + "tool,bought,price\n" + ROWS))

    def test_codes_and_missing_values_are_no_headings(self):
        self.assertIn("zip text", self.cluster.tusk("load", self.write("city,zip\na,01234\nb,54321\nc,12345\n", "zips.csv")))
        self.assertIn("age bigint", self.cluster.tusk("load", self.write("name,age\na,1\nb,NA\nc,\nd,2\n", "ages.csv"), "--null", "NA"))

    def test_nothing_after_the_sample_is_changed_or_dropped(self):
        for early, late in [("12345", "01234"), ("5551234", "+4912345"), ("1.5", "9007199254740993"), ("2026-01-01", "2026-01-02 10:00:00"),
                            ("2026-01-01 09:00:00", "2026-01-02 10:00:00+05")]:
            self.assert_refused("(?s)line 5002.*does not fit.*--all-varchar", self.write("a,b\n" + f"{'x' * 1000},{early}\n" * 5000 + f"x,{late}\n"))
        rows = (json.dumps({"a": "x" * 1000, "b": {"c": 1}}) + "\n") * 5000
        for late in ('{"a": "x", "late": 1}', '{"a": "x", "b": {"late": 1}}'):
            self.assert_refused("late", self.write(rows + late, "parts.json"))

    def test_strict_options_are_obeyed_or_refused(self):
        def read(columns, options):
            ran = self.cluster.run("tusk", "sql", "-qAtc", f"CREATE TEMP TABLE s ({columns}) WITH ({options}); TABLE s")
            return ran.stdout + ran.stderr
        self.cluster.tusk("dfs", "-mkdir", "-p", "/strict/k=7")
        self.cluster.tusk("dfs", "-put", "-", "/strict/k=7/a.csv", stdin="a,b\n012,5\n")
        columns, files = "k int, a bigint, b bigint", "format = csv, header = true, location = '/strict', strict_types = "
        self.assertEqual(read(columns, files + "'1,3'"), "7|12|5\n")
        self.assertIn("does not fit", read(columns, files + "'2'"))
        for absent in ("'4'", "'0'", "'1 2'"):
            self.assertIn("from 1 to 3", read(columns, files + absent))
        self.cluster.tusk("sql", "-c", "COPY (SELECT 1 AS a, 2 AS b) TO 'dfs:///strict.parquet'")
        files = "format = parquet, location = '/strict.parquet', strict_fields = "
        self.assertEqual(read("a int", files + "false"), "1\n")
        self.assertIn('no column for "b"', read("a int", files + "true"))

    def test_new_names_replace_no_row_silently(self):
        self.assert_refused("--header false", self.write("ann,Oslo\nbob,Rome\n"), "--columns", "name,city")
        self.assert_loads(self.write(HEADER.upper() + ROWS), "--columns", "item,day,weight", "--header", "true")

    def test_an_ambiguous_file_names_the_flag(self):
        self.assert_refused(r"(?s): parts.csv, line 2: .*--dates dmy\|mdy", self.write("id,day\n1,01/02/2026\n"))
        self.cluster.tusk("load", "parts.csv", "--dates", "dmy", "--table", "days")
        self.assertEqual(self.cluster.csv_rows("SELECT day FROM days"), ["2026-02-01"])
        self.assert_refused("--skip-footer 1", self.write(HEADER + ROWS + "Total,,1202.5\n"))
        self.assert_loads("parts.csv", "--skip-footer", "1")

    def test_the_layout_of_a_report_is_not_loaded_as_data(self):
        self.assert_refused("line 4: .*totals.*--skip-footer 3", self.write(HEADER + ROWS + "Total 2026,,1202.5\n\nSource: export,,\n"), "--header", "true")
        self.assert_loads("parts.csv", "--skip-footer", "3")
        self.assert_refused("line 5: .*note.*--skip-footer 1", self.write(HEADER + ROWS + "\nSource: export,,\n"))
        self.assert_refused("line 4: .*totals.*--keep-headings", self.write(HEADER + ROWS + "North Total,,1202.5\n" + ROWS))
        self.assertIn(": 3\n", self.cluster.tusk("load", self.write(HEADER + ROWS + "Total Care,,7\n", "brands.csv")))
        self.assert_refused("--header true", self.write("region,2026-01-01,2026-02-01\nnorth,1,2\n"))

    def test_sums_and_notes_need_no_label_or_gap(self):
        for last in (",,1202.5", "All parts,,1202.5"):
            rows = ROWS if last[0] == "," else ROWS.replace("1200", "1100") + "pin,2026-02-02,100\n"
            self.assert_refused("totals of the rows above.*--skip-footer 1", self.write(HEADER + rows + last + "\n"))
        self.assert_refused("line 5: .*totals.*--skip-footer 2", self.write(HEADER + ROWS + "\n,,1202.5\nSource: export,,\n"))
        self.assert_refused("line 2: .*totals of the rows below.*--skip 2", self.write(HEADER + "Total,,1202.5\n" + ROWS))
        self.assert_loads("parts.csv", "--skip", "2", "--header", "false", "--columns", "item,day,weight")
        for note in ("Source: ERP export", "* provisional", "Figures are provisional and may be revised."):
            self.assert_refused("line 4: .*note.*--skip-footer 1", self.write(HEADER + ROWS + note + ",,\n"))
        self.assert_loads("parts.csv", "--skip-footer", "1")

    def test_rows_that_only_resemble_sums_or_notes_are_data(self):
        for index, rows in enumerate(["a,1,\nb,2,\nc,3,", "a,1,10\nb,2,20\nc,3,30", "a,100,\nb,200,\nc,300,", "a,0,0\nb,0,0\nc,0,0\nd,0,0\n,0,0",
                                      "a,1,\nb,1,\nc,1,\nd,1,\ne,4,", "a,0,\nb,0,\nc,0,\nd,500,\ne,500,", "a,1,10\nb,2,20\nc,3,70\nd,4,100",
                                      "Total Care,7,1\nb,2,2\nc,3,3", "a,1,2\nNew York,,", "Alien: Romulus,1,2\nDune: Part Two,,"]):
            loaded = json.loads(self.cluster.tusk("load", "--json", self.write(f"name,x,y\n{rows}\n", f"plain{index}.csv")))
            self.assertEqual(loaded["rows"], len(rows.splitlines()))

    def test_assumptions_name_their_flags(self):
        name = self.write("Imię,Miasto\nann,Łódź\n".encode("cp1250"), "people.csv")
        said = self.cluster.expect("tusk", "load", name).stderr.splitlines()
        self.assertRegex("|".join(said), r"^tusk load: people.csv: [^|]*Windows-1252[^|]*--encoding[^|]*\|[^|]*--header true\|false$")
        stated = self.cluster.expect("tusk", "load", name, "--table", "stated", "--encoding", "windows-1250", "--header", "true")
        self.assertEqual((stated.stderr, self.cluster.csv_rows("TABLE stated")), ("", ["ann,Łódź"]))

    def test_a_normalized_header_of_words_is_no_row(self):
        self.cluster.tusk("load", self.write("First Name,Home Town\nann,Oslo\n", "towns.csv"), "--normalize-names")
        self.assertEqual(self.cluster.csv_rows("SELECT first_name, home_town FROM towns"), ["ann,Oslo"])

    def test_types_can_be_chosen_in_every_format(self):
        self.cluster.csv_rows("CREATE TYPE part AS ENUM ('nut', 'bolt'); CREATE TABLE typed AS SELECT 'bolt' AS item, 7 AS n, 2.5::float8 AS weight, 1::bigint AS id")
        for name in ("typed.csv", "typed.json", "typed.parquet", "typed.avro"):
            self.cluster.csv_rows(f"COPY typed TO 'dfs:///{name}'" + (" (HEADER)" if name.endswith("csv") else ""))
            self.cluster.tusk("dfs", "-get", "-f", f"/{name}", name)
            load = (name, "--table", "parts", "--type")
            loaded = json.loads(self.cluster.tusk("load", "--json", *load, "item=part", "--type", "N=text", "--type", "weight=numeric(5, 2)"))
            self.assertEqual([column["type"] for column in loaded["columns"]], ["part", "text", "numeric(5,2)", "bigint"], name)
            self.assertEqual(self.cluster.csv_rows("TABLE parts"), ["bolt,7,2.50,1"])
            self.cluster.csv_rows("DROP TABLE parts")
            self.assert_refused(f'(?s)(?=.*{name})(?=.*weight).*"2.5"', *load, "weight=integer", "--type", "n=text")
            self.assert_refused(f"(?s)(?=.*{name})(?=.*item).*too long", *load, "item=varchar(2)")
        nested = self.write('{"id": 1, "tags": ["a"], "size": {"Of Box": 2.5}, "any": 1}\n{"any": "x"}\n', "nested.json")
        self.assertEqual(self.cluster.tusk("load", nested, "--table", "chosen", "--type", "id=bigint").splitlines()[1:], self.cluster.tusk("load", nested).splitlines()[1:])
        self.assertEqual(self.cluster.csv_rows("TABLE chosen"), self.cluster.csv_rows("TABLE nested"))

    def test_a_chosen_type_is_obeyed_or_refused_by_name(self):
        self.cluster.tusk("load", self.write("1.10,007\n", "versions.csv"), "--columns", "a=b,n", "--type", "a=b=text", "--type", "n=int")
        self.assertEqual(self.cluster.csv_rows("TABLE versions"), ["1.10,7"])
        self.assert_refused('"wieght".*"weight"', self.write(HEADER + ROWS), "--type", "wieght=real")
        self.assert_refused('"weight".*"reel"', "parts.csv", "--type", "weight=reel")
        self.assert_refused('"weight".*"real, x int"', "parts.csv", "--type", "weight=real, x int")
        self.assert_refused('"day" twice', "parts.csv", "--type", "day=text", "--type", "day=date")
        self.assert_refused("COLUMN=TYPE", "parts.csv", "--type", "day")
        self.assert_refused("(?s)line 5002.*does not fit", self.write("a,b\n" + f"{'x' * 1000},12345\n" * 5000 + "x,01234\n"), "--type", "a=varchar")

    def test_mistakes_make_no_table(self):
        self.assert_refused("cannot open", "absent/parts.csv")
        self.assert_refused("cannot read", ".", "--table", "parts")
        self.assert_refused("is empty", self.write(""))
        self.assert_refused("--table", "-")
        self.assert_refused("at most 63 bytes", "x" * 64 + ".csv")
        self.assert_refused("line 4", self.write(HEADER + ROWS + "a,2026-01-01,1,2\n"))
        self.assert_refused("3 columns, but --columns names 2", self.write(HEADER + ROWS), "--columns", "a,b")
        self.assert_refused("temporary", "parts.csv", "--table", "pg_temp.parts")
        self.cluster.tusk("load", "parts.csv", "--table", "once")
        self.assert_refused("once already exists", "parts.csv", "--table", "once")

    def test_a_user_loads_with_her_own_rights(self):
        self.cluster.csv_rows("CREATE SCHEMA closed; CREATE SCHEMA shared; GRANT ALL ON SCHEMA shared TO ann")
        self.assert_refused("(?i)permission denied", self.write(HEADER + ROWS), "-U", "ann", "--table", "closed.parts", user="ann")
        self.assert_loads("parts.csv", "-U", "ann", "--table", "shared.parts", user="ann", table="shared.parts")

    def test_a_killed_load_leaves_no_copy(self):
        def has_copy():
            listing = self.cluster.run("tusk", "dfs", "-find", "/", "-name", "upload-_dev_stdin")
            return bool(listing.stdout) if listing.returncode == 0 else None
        with subprocess.Popen([self.cluster.program("tusk"), "load", "/dev/stdin"], stdin=subprocess.PIPE, env=self.cluster.environment()) as load:
            wait_until(has_copy, "the upload")
            load.kill()
        wait_until(lambda: has_copy() is False, "the deletion of the upload")
