"""The star schema benchmark of P. O'Neil, E. O'Neil, X. Chen and S. Revilak: its five tables, small, and its 13 queries.

Sales favour some nations, cities and years more than the benchmark's own do, so that each query has rows at this size.
"""

ROWS = {"customer": 1500, "supplier": 300, "part": 2000, "lineorder": 60_000}
NATIONS = {
    "AFRICA": ["ALGERIA", "ETHIOPIA", "KENYA", "MOROCCO", "MOZAMBIQUE"],
    "AMERICA": ["ARGENTINA", "BRAZIL", "CANADA", "PERU", "UNITED STATES"],
    "ASIA": ["CHINA", "INDIA", "INDONESIA", "JAPAN", "VIETNAM"],
    "EUROPE": ["FRANCE", "GERMANY", "ROMANIA", "RUSSIA", "UNITED KINGDOM"],
    "MIDDLE EAST": ["EGYPT", "IRAN", "IRAQ", "JORDAN", "SAUDI ARABIA"],
}
FAVOURED = ["UNITED STATES", "UNITED KINGDOM"]


def tables(seed: int) -> dict[str, str]:
    """The queries that make them."""

    def draw(column: str, choices: int) -> str:
        return f"(hash(i, {seed}, '{column}') % {choices})::INTEGER"

    def listed(values: list[str]) -> str:
        return "[" + ", ".join(f"'{value}'" for value in values) + "]"

    nations = [nation for region in NATIONS.values() for nation in region] + FAVOURED * 8
    regions = [region for region, of_it in NATIONS.items() for _ in of_it] + ["AMERICA", "EUROPE"] * 8

    def place(prefix: str) -> str:
        nation = draw(prefix + "nation", len(nations))
        name = f"{listed(nations)}[1 + {nation}]"
        return (f"rpad(left({name}, 9), 9, ' ') || [1, 5, 0, 2, 3, 4, 6, 7, 8, 9][1 + {draw(prefix + 'city', 100)} * {draw(prefix + 'digit', 100)} // 1000] AS {prefix}_city, "
                f"{name} AS {prefix}_nation, {listed(regions)}[1 + {nation}] AS {prefix}_region")  # fmt: skip

    segments = listed(["AUTOMOBILE", "BUILDING", "FURNITURE", "HOUSEHOLD", "MACHINERY"])
    colours = listed(["almond", "blue", "coral", "forest", "ivory", "plum", "tan"])
    return {
        "date": "SELECT strftime(day, '%Y%m%d')::INTEGER AS d_datekey, strftime(day, '%B %-d, %Y') AS d_date, dayname(day) AS d_dayofweek, "
                "monthname(day) AS d_month, year(day)::INTEGER AS d_year, strftime(day, '%Y%m')::INTEGER AS d_yearmonthnum, "
                "strftime(day, '%b%Y') AS d_yearmonth, dayofyear(day)::INTEGER AS d_daynuminyear, ((dayofyear(day) - 1) // 7 + 1)::INTEGER AS d_weeknuminyear "
                "FROM (SELECT DATE '1992-01-01' + i::INTEGER AS day FROM range(2557) AS r(i))",
        "customer": f"SELECT i AS c_custkey, 'Customer#' || lpad(i::VARCHAR, 9, '0') AS c_name, {place('c')}, {segments}[1 + {draw('segment', 5)}] AS c_mktsegment "
                    f"FROM range(1, {ROWS['customer'] + 1}) AS r(i)",
        "supplier": f"SELECT i AS s_suppkey, 'Supplier#' || lpad(i::VARCHAR, 9, '0') AS s_name, {place('s')} FROM range(1, {ROWS['supplier'] + 1}) AS r(i)",
        "part": "SELECT i AS p_partkey, colour || ' ' || reverse(colour) AS p_name, 'MFGR#' || m AS p_mfgr, 'MFGR#' || m || c AS p_category, "
                "'MFGR#' || m || c || b AS p_brand1, colour AS p_color, size AS p_size FROM ("
                f"SELECT i, 1 + i // 200 % 5 AS m, 1 + i // 40 % 5 AS c, 1 + i % 40 AS b, 1 + {draw('size', 50)} AS size, "
                f"{colours}[1 + {draw('colour', 7)}] AS colour FROM range(1, {ROWS['part'] + 1}) AS r(i))",
        "lineorder": "SELECT *, lo_extendedprice * (100 - lo_discount) // 100 AS lo_revenue, lo_extendedprice * 6 // (10 * lo_quantity) AS lo_supplycost FROM ("
                     f"SELECT i // 4 AS lo_orderkey, (i % 4 + 1)::INTEGER AS lo_linenumber, 1 + {draw('customer', ROWS['customer'])} AS lo_custkey, "
                     f"1 + {draw('part', ROWS['part'])} AS lo_partkey, 1 + {draw('supplier', ROWS['supplier'])} AS lo_suppkey, "
                     f"strftime(DATE '1992-01-01' + {draw('day', 2406)}, '%Y%m%d')::INTEGER AS lo_orderdate, 1 + {draw('quantity', 50)} AS lo_quantity, "
                     f"(1 + {draw('quantity', 50)}) * (90000 + {draw('price', 110001)}) AS lo_extendedprice, {draw('discount', 11)} AS lo_discount, "
                     f"{draw('tax', 9)} AS lo_tax FROM range({ROWS['lineorder']}) AS r(i))",
    }  # fmt: skip


JOINS = {
    "date": "lo_orderdate = d_datekey", "customer": "lo_custkey = c_custkey", "supplier": "lo_suppkey = s_suppkey", "part": "lo_partkey = p_partkey",
}  # fmt: skip


def flight(select: str, dimensions: str, where: str, group: str = "", order: str = "") -> str:
    joins = " AND ".join(JOINS[table] for table in dimensions.split(", "))
    return f"SELECT {select} FROM lineorder, {dimensions} WHERE {joins} AND {where}" + (f" GROUP BY {group} ORDER BY {order or group}" if group else "")


DISCOUNTED = "sum(lo_extendedprice * lo_discount) AS revenue"
BRANDS = ("sum(lo_revenue), d_year, p_brand1", "date, part, supplier")
PROFIT = "sum(lo_revenue - lo_supplycost) AS profit"
UK = "('UNITED KI1', 'UNITED KI5')"
YEARS = "d_year >= 1992 AND d_year <= 1997"


def by_place(column: str, where: str) -> str:
    return flight(f"c_{column}, s_{column}, d_year, sum(lo_revenue) AS revenue", "customer, supplier, date", where, f"c_{column}, s_{column}, d_year",
                  "d_year ASC, revenue DESC")


def by_profit(keys: str, where: str) -> str:
    return flight(f"{keys}, {PROFIT}", "date, customer, supplier, part", where, keys)


QUERIES = {
    "1.1": flight(DISCOUNTED, "date", "d_year = 1993 AND lo_discount BETWEEN 1 AND 3 AND lo_quantity < 25"),
    "1.2": flight(DISCOUNTED, "date", "d_yearmonthnum = 199401 AND lo_discount BETWEEN 4 AND 6 AND lo_quantity BETWEEN 26 AND 35"),
    "1.3": flight(DISCOUNTED, "date", "d_weeknuminyear = 6 AND d_year = 1994 AND lo_discount BETWEEN 5 AND 7 AND lo_quantity BETWEEN 26 AND 35"),
    "2.1": flight(*BRANDS, "p_category = 'MFGR#12' AND s_region = 'AMERICA'", "d_year, p_brand1"),
    "2.2": flight(*BRANDS, "p_brand1 BETWEEN 'MFGR#2221' AND 'MFGR#2228' AND s_region = 'ASIA'", "d_year, p_brand1"),
    "2.3": flight(*BRANDS, "p_brand1 = 'MFGR#2221' AND s_region = 'EUROPE'", "d_year, p_brand1"),
    "3.1": by_place("nation", f"c_region = 'ASIA' AND s_region = 'ASIA' AND {YEARS}"),
    "3.2": by_place("city", f"c_nation = 'UNITED STATES' AND s_nation = 'UNITED STATES' AND {YEARS}"),
    "3.3": by_place("city", f"c_city IN {UK} AND s_city IN {UK} AND {YEARS}"),
    "3.4": by_place("city", f"c_city IN {UK} AND s_city IN {UK} AND d_yearmonth = 'Dec1997'"),
    "4.1": by_profit("d_year, c_nation", "c_region = 'AMERICA' AND s_region = 'AMERICA' AND (p_mfgr = 'MFGR#1' OR p_mfgr = 'MFGR#2')"),
    "4.2": by_profit("d_year, s_nation, p_category", "c_region = 'AMERICA' AND s_region = 'AMERICA' AND (d_year = 1997 OR d_year = 1998) "
                     "AND (p_mfgr = 'MFGR#1' OR p_mfgr = 'MFGR#2')"),
    "4.3": by_profit("d_year, s_city, p_brand1", "c_region = 'AMERICA' AND s_nation = 'UNITED STATES' AND (d_year = 1997 OR d_year = 1998) "
                     "AND p_category = 'MFGR#14'"),
}  # fmt: skip
