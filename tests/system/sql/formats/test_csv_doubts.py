"""What a CSV file does not tell is an error or a notice that names the option."""
import pytest
from format_site import equal

pytestmark = pytest.mark.ci


def notices_of(site, statement):
    notices = []

    def keep(notice):
        notices.append(f"{notice.message_primary} {notice.message_hint}")
    site.connection.add_notice_handler(keep)
    try:
        site.sql(statement)
    finally:
        site.connection.remove_notice_handler(keep)
    return notices


def test_an_assumed_header_gets_a_notice(site):
    path = site.put("/words.csv", b"ann,Oslo\nbob,Rome\n")
    (notice,) = notices_of(site, f"SELECT * FROM {path}")
    assert "/words.csv" in notice and "header = false" in notice
    equal(notices_of(site, f"CREATE TABLE words () WITH (location = {path}, header = false); TABLE words"), [])
    equal(notices_of(site, "SELECT * FROM " + site.put("/ages.csv", b"name,age\nann,1\n")), [])


def test_an_assumed_encoding_gets_a_notice_wherever_the_bytes_are(site):
    polish = "1,Łódź\n".encode("cp1250")
    site.put("/later/0.csv", b"1,Oslo\n")
    site.put("/later/1.csv", polish)
    for name, path in ("early", site.put("/early.csv", polish)), ("later", "'/later'"), ("deep", site.put("/deep.csv", b"1,Oslo\n" * 700_000 + polish)):
        site.sql(f"CREATE TABLE {name} (id int, city text) WITH (location = {path})")
        (notice,) = notices_of(site, f"SELECT max(city) FROM {name}")
        assert "Windows-1252" in notice and "encoding = " in notice
        site.sql(f"CREATE TABLE {name}_stated (id int, city text) WITH (location = {path}, encoding = 'windows-1250')")
        equal(notices_of(site, f"SELECT max(city) FROM {name}_stated"), [])
        equal(site.sql(f"SELECT city FROM {name}_stated WHERE city <> 'Oslo'"), [("Łódź",)])


def test_copy_with_format_csv_reads_as_postgres_does_or_refuses(site):
    site.sql("CREATE TABLE quoted (id int, name text)")
    for line, lenient in (b'1, "bolt"\n', "bolt"), (b'1,"nut" \n', "nut"), (b'1,type "B" washer\n', 'type "B" washer'):
        copy = f"TRUNCATE quoted; COPY quoted FROM {site.put('/quoted.csv', line)} (FORMAT csv"
        site.fails(copy + ")", "line 1", "strict_quotes false")
        site.sql(copy + ", STRICT_QUOTES false)")
        equal(site.sql("TABLE quoted"), [(1, lenient)])
    # PostgreSQL's manual for COPY says that all characters of CSV are significant.
    path = site.put("/quoted.csv", b'id, name\n1, a \n"2"," ""b"" "\n3,""\n')
    site.sql(f"TRUNCATE quoted; COPY quoted FROM {path} (FORMAT csv, HEADER)")
    equal(site.sql("TABLE quoted ORDER BY id"), [(1, " a "), (2, ' "b" '), (3, "")])


def test_totals_above_a_note_are_found_at_the_end_of_a_block(site):
    rows = b"city,n\n" + b"Oslo,1\n" * ((5 << 20) // 7 - 3)
    site.fails("SELECT sum(n) FROM " + site.put("/long.csv", rows + b"Total,7\n" + b"See the notes,\n" * 9), "skip_footer = 10")


def test_declared_columns_replace_their_inferred_namesakes(site):
    path = site.put("/versions.csv", b"id,Version\n1,1.10\n")
    options = f"WITH (location = {path}, infer_other_columns = true)"
    site.sql(f"CREATE TABLE versions (version text) {options}")
    equal(site.sql("TABLE versions"), [(1, "1.10")])
    site.fails(f"CREATE TABLE misspelled (verison text) {options}", 'no column "verison"')
