"""Workbooks that openpyxl and XlsxWriter write."""
import io
import zipfile
from datetime import date, datetime, time, timedelta
from decimal import Decimal

import openpyxl
import pytest
import xlsxwriter
from format_site import equal

pytestmark = pytest.mark.ci
HEADER = ("id", "name", "price", "day", "at", "clock", "good", "code")
ROWS = [(1, 'Zoë, "Z"\nB', 1.234, date(1904, 3, 1), datetime(2026, 1, 31, 23, 59, 59), time(0, 0, 1), True, "1.10"),
        (2, "_x0041_", -1e-7, date(9999, 12, 31), datetime(2026, 2, 1), time(23, 30), False, "12"),
        (3, None, None, None, None, None, None, None)]
FORMATS = {date: 14, datetime: "dd.mm.yyyy hh:mm", time: "h:mm AM/PM", float: '[Red]0.0 "days"', timedelta: "[h]:mm"}


def workbook(sheets, top=0, left=0, **options):
    out = io.BytesIO()
    with xlsxwriter.Workbook(out, options) as book:
        formats = {kind: book.add_format({"num_format": code}) for kind, code in FORMATS.items()}
        for name, rows in sheets.items():
            sheet = book.add_worksheet(name)
            for y, row in enumerate(rows):
                for x, value in enumerate(row):
                    sheet.write(top + y, left + x, value, formats.get(type(value)))
    return out.getvalue()


def openpyxl_bytes(rows, **options):
    out, book = io.BytesIO(), openpyxl.Workbook(**options)
    for row in rows:
        book.active.append(row)
    book.save(out)
    return out.getvalue()


def with_sheet_xml(xml):
    out = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(workbook({"a": []}))) as old, zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as new:
        for name in old.namelist():
            new.writestr(name, xml if name.endswith("sheet1.xml") else old.read(name))
    return out.getvalue()


def test_xlsx_values_are_the_same_however_the_sheet_is_saved(site):
    table = {"a": [HEADER, *ROWS]}
    for content in (workbook(table), workbook(table, date_1904=True), workbook(table, constant_memory=True), workbook(table, top=2, left=1),
                    workbook({"empty": [], "a": [("Sales",), HEADER, ROWS[0], (), *ROWS[1:]]})):
        equal(site.sql(f"SELECT {', '.join(HEADER)} FROM {site.put('/book.xlsx', content)}"), ROWS)
    equal(site.in_batch_mode("SELECT * FROM 'dfs:///book.xlsx' ORDER BY id"), ROWS)
    for iso_dates in (False, True):
        equal(site.sql("SELECT * FROM " + site.put("/book.xlsx", openpyxl_bytes([HEADER, ROWS[0]], iso_dates=iso_dates))), ROWS[:1])


def test_xlsx_sheets_are_chosen_by_name_or_number(site):
    first, second = (date(1900, 2, 28), timedelta(hours=36)), (date(1900, 3, 1), timedelta(seconds=1.5))
    path = site.put("/two.xlsx", workbook({"Jan": [("day", "span"), first], "Feb": [("Title",), ("span", "day"), second[::-1]]}))
    site.fails(f"SELECT * FROM {path}", '"Jan", "Feb"', "option sheet")
    site.sql(f"CREATE TABLE sheets (day date, span interval); COPY sheets FROM {path} (FORMAT xlsx, SHEET 2)")
    site.fails(f"COPY sheets FROM {path} (SHEET 'Mar')", 'no sheet "Mar"')
    for sheet in ("jan", "Feb", "jan"):
        site.cluster.tusk("ingest", "load", "sheets", "upload", "--sheet", sheet, "--state", f"state-{sheet}")
    equal(site.sql("TABLE sheets ORDER BY day"), [first, second, second])
    text = site.put("/sheets.csv", b"day,span\n2026-01-01,1 day\n")
    site.fails(f"COPY sheets FROM {text} (FORMAT xlsx)", "no .xlsx workbook")
    site.fails(f"CREATE TABLE no_sheet () WITH (format = 'xlsx', location = {text})", "no .xlsx workbook")


def test_xlsx_text_with_a_decimal_comma_does_not_change_the_numbers_beside_it(site):
    path = site.put("/mixed.xlsx", workbook({"a": [("n",), (1.234,), ("2,5",)]}))
    site.sql("CREATE TABLE mixed_marks (n numeric)")
    site.fails(f"COPY mixed_marks FROM {path}", "line 3", "2,5")
    site.sql(f"COPY mixed_marks FROM {path} (DECIMAL_SEPARATOR ',')")
    equal(site.sql("TABLE mixed_marks"), [(Decimal("1.234"),), (Decimal("2.5"),)])


def test_xlsx_that_cannot_be_read_right_is_refused(site):
    whole = workbook({"a": [HEADER, *ROWS]})
    for content, words in ((whole[:-30], "damaged"), (openpyxl_bytes([("a", "b"), (1, "=A2")]), "B2 has no stored result"),
                           (workbook({"a": [("city", "n"), ("Oslo", 1), ("Total", 1)]}), "totals"),
                           (with_sheet_xml("<a>" + " " * 60_000_000), "expands to more than"), (with_sheet_xml("<!DOCTYPE a []><a/>"), "DOCTYPE"),
                           (with_sheet_xml('<sheetData><row><c t="s"><v>9</v></c></row></sheetData>'), "cell A1")):
        site.fails("SELECT * FROM " + site.put("/bad.xlsx", content), words)


def test_xlsx_cell_with_a_value_and_an_inline_string_is_what_openpyxl_reads(site):
    cells = ('<c t="inlineStr"><is><t>outline</t></is></c>', '<c t="inlineStr"><v>2.0</v><is><t>2.</t></is></c>',
             '<c t="inlineStr"><v>3.1</v><is><r><t>3.1</t></r><r><t> a</t></r></is></c>', "<c><v>4</v><is><t>four</t></is></c>")
    rows = "".join(f"<row>{cell}</row>" for cell in cells)
    content = with_sheet_xml(f'<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>{rows}</sheetData></worksheet>')
    expected = [(str(value),) for (value,) in openpyxl.load_workbook(io.BytesIO(content)).active.values]
    equal(site.sql("SELECT outline FROM " + site.put("/inline.xlsx", content)), expected[1:])


@pytest.mark.parametrize("word", ["NA", "#N/A", "not, known", -999])
def test_xlsx_word_for_missing_values_is_null_as_empty_cells_are(site, word):
    path = site.put("/missing.xlsx", openpyxl_bytes([("a", "b"), (word, word), (1, None), (3, 4), (5, 6)]))
    site.sql(f"""DROP TABLE IF EXISTS missing; CREATE TABLE missing () WITH (location = {path}, "null" = '{word}')""")
    equal(site.sql("TABLE missing"), [(None, None), (1, None), (3, 4), (5, 6)])


def test_xlsx_totals_above_notes_are_refused_with_the_length_of_the_footer(site):
    path = site.put("/report.xlsx", workbook({"a": [("city", "n"), ("Oslo", 1), ("Total", 1), (), ("Source: export",), ("Printed", date(2026, 1, 31))]}))
    site.fails(f"SELECT * FROM {path}", "line 3", "skip_footer = 4")
    site.sql(f"CREATE TABLE report () WITH (location = {path}, skip_footer = 4)")
    equal(site.sql("TABLE report"), [("Oslo", 1)])
