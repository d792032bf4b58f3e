"""The catalog and uploads."""
import gzip

import pytest
from many_tables import WAREHOUSE
from sql_client import Client, refusal, running_console
from waiting import wait_until

SALES = 'Kunde;Artikel;Datum;Menge;Preis\r\nMüller;007;31.12.2026;1.500;2,50\r\n"Weiß; Söhne";012;01.02.2026;900;1.210,50\r\n'


def uploaded_files(cluster):
    """A directory can vanish while it is listed, so the exit code does not count."""
    return [line for line in cluster.run("tusk", "dfs", "-ls", "-R", WAREHOUSE).stdout.splitlines() if "/upload-" in line]


@pytest.mark.ci
def test_catalog(cluster, ann):
    cluster.sql("ann", '''CREATE SCHEMA shop; CREATE TABLE shop."Odd"" 'name" (id bigint NOT NULL, price numeric(10,2) DEFAULT 1.5)''',
                '''COMMENT ON TABLE shop."Odd"" 'name" IS '<i>things'; COMMENT ON COLUMN shop."Odd"" 'name".id IS 'key' ''',
                '''INSERT INTO shop."Odd"" 'name" SELECT i, NULL FROM generate_series(1, 150) AS t (i)''',
                '''REVOKE ALL ON shop."Odd"" 'name" FROM PUBLIC; GRANT INSERT ON shop."Odd"" 'name" TO bob; GRANT SELECT (id) ON shop."Odd"" 'name" TO eve''',
                "CREATE VIEW shop.a_view AS SELECT 1 AS one; CREATE TABLE shop.b100 (a int)")
    odd = {"schema": "shop", "name": "Odd\" 'name"}
    assert {"name": "shop"} in ann.get("/catalog/schemas")["schemas"]
    names = cluster.sql("ann", "SELECT table_name FROM information_schema.tables WHERE table_schema = 'shop' ORDER BY 1").splitlines()
    assert ann.get("/catalog/tables", schema="shop") == {"total": 3, "tables": [{"schema": "shop", "name": name} for name in names]}
    assert ann.get("/catalog/tables", schema="shop", offset=1, limit=1) == {"total": 3, "tables": [{"schema": "shop", "name": "a_view"}]}
    assert ann.get("/catalog/tables", schema="shop", offset=9) == {"total": 3, "tables": []}
    assert ann.get("/catalog/tables", search='oDD"')["tables"] == [odd] and ann.get("/catalog/tables", search="%")["total"] == 0
    table = ann.get("/catalog/table", **odd)
    assert [table[key] for key in ("kind", "owner", "comment", "rows", "location")] == ["table", "ann", "<i>things", "150", f"{WAREHOUSE}/shop/{odd['name']}"]
    assert table["bytes"] == cluster.sql("ann", """SELECT pg_table_size('shop."Odd"" ''name"')""") != "0"
    assert table["columns"] == [{"name": "id", "type": "bigint", "nullable": False, "default": None, "comment": "key"},
                                {"name": "price", "type": "numeric(10,2)", "nullable": True, "default": "1.5", "comment": None}], table
    assert [one for one in table["privileges"] if one["grantee"] != "ann"] == [
        {"grantee": "bob", "privilege": "INSERT", "grantable": False, "column": None},
        {"grantee": "eve", "privilege": "SELECT", "grantable": False, "column": "id"}], table
    sample = ann.get("/catalog/sample", **odd)["rows"]
    assert len(sample) == 100 and sample[0][1] is None
    versions = ann.get("/catalog/versions", **odd)["versions"]
    assert [one["version"] for one in versions] == [str(number) for number in reversed(range(len(versions)))], versions
    assert versions[-1]["operation"] == "CREATE TABLE" and versions[-1]["user"] == "ann" and versions[-1]["time"] and len(versions) >= 2, versions
    view = ann.get("/catalog/table", schema="shop", name="a_view")
    assert (view["kind"], view["bytes"], view["rows"]) == ("view", None, None), view
    assert refusal(400, "does not exist", ann.get, "/catalog/table", schema="shop", name="none")["code"] == "42P01"
    refusal(400, "limit", ann.get, "/catalog/tables", limit="1e9")
    refusal(400, "valid", ann.get, "/catalog/sample", schema="shop", name=b"b100\xff")


@pytest.mark.ci
def test_an_upload_becomes_a_table(cluster, ann):
    upload = ann.upload("../Ums*tze [1].CSV", ("Verkauf 2026\r\n\r\n" + SALES).encode("cp1252"))
    preview = ann.post(f"/uploads/{upload}/preview")
    assert preview["form"] == {"format": "csv", "encoding": "windows-1252", "delimiter": ";", "quote": '"', "header": True, "skip": 2}, preview
    assert [column["type"] for column in preview["columns"]] == ["text", "text", "date", "bigint", "double precision"]
    assert preview["rows"] == [["Müller", "007", "2026-12-31", "1500", "2.5"], ["Weiß; Söhne", "012", "2026-02-01", "900", "1210.5"]]
    assert cluster.run("tusk", "dfs", "-cat", uploaded_files(cluster)[0].split()[-1], user="bob").returncode != 0
    columns = [{"name": name, "type": kind} for name, kind in
               [("order", "text"), ('a"b', "text"), ("day", "date"), ("Kunde", "integer"), ("price", "numeric(10,2)")]]
    create = f"/uploads/{upload}/create"
    refusal(400, "does not exist", ann.post, create, schema="public", table="sales", columns=columns[:4] + [{"name": "a", "type": "int) --"}])
    refusal(400, "has 5 columns", ann.post, create, schema="public", table="sales", columns=columns[:4])
    refusal(400, "no option", ann.post, create, schema="public", table="sales", options={"ignore_errors": "true"})
    assert ann.post(create, schema="public", table="sales", columns=columns) == {"rows": "2"}
    assert cluster.sql("ann", 'SELECT "order", "a""b", day, "Kunde", price FROM sales ORDER BY 1') == \
        "Müller|007|2026-12-31|1500|2.50\nWeiß; Söhne|012|2026-02-01|900|1210.50"
    assert cluster.sql("ann", "SELECT tableowner FROM pg_tables WHERE tablename = 'sales'") == "ann"
    refusal(404, "has become a table", ann.post, create, schema="public", table="again")
    assert not uploaded_files(cluster)


def test_an_upload_can_be_corrected(cluster, ann):
    upload = ann.upload("days.csv.gz", gzip.compress(b"id,day\n1,01/02/2026\n"))
    message = refusal(400, "dates = dmy", ann.post, f"/uploads/{upload}/preview")["message"]
    assert message.startswith("days.csv.gz"), message
    assert ann.post(f"/uploads/{upload}/preview", options={"dates": "dmy"})["rows"] == [["1", "2026-02-01"]]
    whole = ann.post(f"/uploads/{upload}/preview", options={"header": "false", "delimiter": "|"})
    assert whole["rows"] == [["id,day"], ["1,01/02/2026"]] and not whole["form"]["header"], whole
    cluster.sql("ann", "CREATE TABLE taken (a int)")
    refusal(400, "already exists", ann.post, f"/uploads/{upload}/create", schema="public", table="taken", options={"dates": "dmy"})
    ann.post(f"/uploads/{upload}/close")

    upload = ann.upload("survey.csv", ("é" * 40 + ",n\n5,1\n").encode())
    renamed = [{"name": name, "type": "bigint"} for name in ("score", "n")]
    assert ann.post(f"/uploads/{upload}/preview", columns=renamed)["rows"] == [["5", "1"]]
    ann.post(f"/uploads/{upload}/create", schema="public", table="survey")
    assert cluster.sql("ann", f'SELECT "{"é" * 40}" FROM survey') == "5"

    # The bad value comes after the sample from which the types are detected.
    upload = ann.upload("late.csv", b"n,filler\n" + (b"1," + b"x" * 100 + b"\n") * 50000 + b"many,x\n")
    assert ann.post(f"/uploads/{upload}/preview")["columns"][0]["type"] == "bigint"
    refusal(400, "late.csv, line 50002", ann.post, f"/uploads/{upload}/create", schema="public", table="late")
    assert cluster.sql("ann", "SELECT to_regclass('late')") == ""
    columns = [{"name": "n", "type": "text"}, {"name": "filler", "type": "text"}]
    assert ann.post(f"/uploads/{upload}/create", schema="public", table="late", columns=columns) == {"rows": "50001"}

    # Renaming the columns does not make a row of totals data.
    upload = ann.upload("totals.csv", b"item,price\na,1\nb,2\nTotal,3\n")
    columns = [{"name": "x", "type": "text"}, {"name": "y", "type": "integer"}]
    refusal(400, "totals of the others", ann.post, f"/uploads/{upload}/create", schema="public", table="totals", columns=columns)
    assert ann.post(f"/uploads/{upload}/create", schema="public", table="totals", columns=columns, options={"skip_footer": "1"}) == {"rows": "2"}
    # Only a type that the user has chosen may change a value after the sample.
    upload = ann.upload("late.csv", b"x,y\n" + (b"x" * 1000 + b",12345\n") * 5000 + b"x,01234\n")
    for chosen in ({}, {"columns": [{"name": "x", "type": "varchar(2000)"}, {"name": "y", "type": "bigint"}]}):
        refusal(400, "does not fit", ann.post, f"/uploads/{upload}/create", schema="public", table="late_zeros", **chosen)
    assert ann.post(f"/uploads/{upload}/create", schema="public", table="late_zeros", columns=columns) == {"rows": "5001"}
    refusal(400, "empty", ann.upload, "empty.csv", b"")
    assert not uploaded_files(cluster)


def test_no_upload_is_left_behind(cluster):
    ann = Client(cluster, "ann")
    with running_console(cluster, max_upload="1m") as console:
        refusal(413, "console.max_upload", ann.send, "POST", "/uploads", headers={"Content-Length": str(1 << 40)}, name="huge.csv")
        refusal(413, "console.max_upload", ann.send, "GET", "/uploads", bytes=str((1 << 20) + 1))
        ann.send("GET", "/uploads", bytes=str(1 << 20))
        refusal(413, "console.max_upload", ann.upload, "chunks.csv", iter([b"1\n" * (1 << 19), b"1\n"]))
        broken = ann.connect()
        broken.request("POST", "/api/sql/uploads?name=broken.csv", b"a\n1\n", ann.headers | {"Content-Length": "1000"})
        wait_until(lambda: any("broken" in line for line in uploaded_files(cluster)), "the upload to begin")
        broken.close()
        wait_until(lambda: not uploaded_files(cluster), "the broken upload to be deleted")
        ann.upload("killed.csv", b"a\n1\n")
        assert uploaded_files(cluster)
        console.kill()
        console.wait()
        wait_until(lambda: ".temporary-" not in cluster.tusk("dfs", "-ls", WAREHOUSE), "the gateway to delete the upload")
