"""A small project is built again and again. dbt reads from pg_depend which views go with a table that it drops, so a full refresh
succeeds only if the catalog foretells what DROP ... CASCADE does."""
import pytest
from dbt.tests.util import run_dbt, write_file

ORDERS = "id,customer,amount,day\n1,O'Neil,19.90,2026-05-01\n2,bob,5.00,2026-05-01\n3,O'Neil,42.50,2026-05-02\n"
TOTALS = "select customer, sum(amount) as total from {{ ref('staged') }} group by customer"


class TestProject:
    @pytest.fixture(scope="class")
    def seeds(self):
        return {"orders.csv": ORDERS}

    @pytest.fixture(scope="class")
    def models(self):
        return {
            "staged.sql": "select id, customer, amount::numeric(10,2), day from {{ ref('orders') }}",
            "totals.sql": "{{ config(materialized='table', unlogged=true, indexes=[{'columns': ['customer'], 'unique': true}]) }} " + TOTALS,
            "kept.sql": "{{ config(materialized='materialized_view', indexes=[{'columns': ['customer']}]) }} " + TOTALS,
            "merged.sql": "{{ config(materialized='incremental', incremental_strategy='merge', unique_key='customer') }} " + TOTALS,
            "report.sql": "select * from {{ ref('totals') }}",
        }

    def test_each_build_has_the_current_rows(self, project):
        for extra, options in (("", []), ("4,bob,1.25,2026-05-03\n", []), ("4,bob,2.25,2026-05-03\n", ["--full-refresh"])):
            write_file(ORDERS + extra, project.project_root, "seeds", "orders.csv")
            assert len(run_dbt(["build", *options])) == 6
            expected = [("O'Neil", "62.40"), ("bob", f"{5 + float(extra.split(',')[2] if extra else 0):.2f}")]
            for model in ("totals", "kept", "merged", "report"):
                assert project.run_sql(f"select customer, round(total, 2)::text from {{schema}}.{model} order by 1", fetch="all") == expected
        relations = "select relname from pg_class where relnamespace = '{schema}'::regnamespace and relkind <> 'i' order by 1"
        assert [name for (name,) in project.run_sql(relations, fetch="all")] == ["kept", "merged", "orders", "report", "staged", "totals"]
        sources = "select relname, source_name from pg_table_sources where schemaname = '{schema}' order by 1"
        assert project.run_sql(sources, fetch="all") == [("merged", "orders"), ("totals", "orders")]
