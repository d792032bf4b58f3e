"""SQLAlchemy over psycopg2 and psycopg 3: tables from metadata, rows through the ORM, and everything its inspector reads of tables, views, keys and comments."""
from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from decimal import Decimal

import pytest
import sqlalchemy as sa
from checks import SCHEMA, database, expect
from sqlalchemy.dialects import postgresql
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column


class Base(DeclarativeBase):
    metadata = sa.MetaData(schema=SCHEMA)


class Customer(Base):
    __tablename__ = "customers"
    __table_args__ = (sa.CheckConstraint("balance >= 0", name="balance_positive"), sa.UniqueConstraint("name", name="customers_name"), {"comment": "who buys"})
    id: Mapped[int] = mapped_column(sa.BigInteger, primary_key=True, autoincrement=False)
    name: Mapped[str] = mapped_column(sa.String(40), comment="as on the card")
    balance: Mapped[Decimal] = mapped_column(sa.Numeric(12, 2), server_default="0")
    born: Mapped[date | None]
    seen: Mapped[datetime | None] = mapped_column(sa.DateTime(timezone=True))
    tags: Mapped[list[str] | None] = mapped_column(postgresql.ARRAY(sa.Text))


orders = sa.Table("orders", Base.metadata, sa.Column("id", sa.Integer), sa.Column("customer", sa.BigInteger), sa.Column("day", sa.Date), postgresql_partition_by="LIST (day)")


@pytest.fixture(params=["psycopg2", "psycopg"])
def here(request: pytest.FixtureRequest, schema: None) -> Iterator[sa.Engine]:
    """An engine, which has made the tables and a view."""
    engine = sa.create_engine(f"postgresql+{request.param}:///{database()}")
    Base.metadata.create_all(engine)
    with engine.begin() as connection:
        connection.execute(sa.text(f"CREATE VIEW {SCHEMA}.rich AS SELECT id, name FROM {SCHEMA}.customers WHERE balance > 1000"))
    yield engine
    engine.dispose()


def test_tables_are_made_from_metadata(here: sa.Engine) -> None:
    with here.begin() as connection:
        connection.execute(sa.text(f"DROP SCHEMA IF EXISTS {SCHEMA} CASCADE"))
        connection.execute(sa.schema.CreateSchema(SCHEMA))
    Base.metadata.create_all(here)
    Base.metadata.create_all(here)  # finds that they are there


def test_the_inspector_finds_tables_and_views(here: sa.Engine) -> None:
    inspector = sa.inspect(here)
    expect("schemas", SCHEMA in inspector.get_schema_names(), True)
    expect("default schema", inspector.default_schema_name, "public")
    expect("tables", sorted(inspector.get_table_names(SCHEMA)), ["customers", "orders"])
    expect("views", inspector.get_view_names(SCHEMA), ["rich"])
    expect("other kinds", (inspector.get_materialized_view_names(SCHEMA), inspector.get_sequence_names(SCHEMA), inspector.get_enums(SCHEMA)), ([], [], []))
    expect("one that is there, one that is not", (inspector.has_table("customers", SCHEMA), inspector.has_table("missing", SCHEMA)), (True, False))
    expect("the view", "balance" in inspector.get_view_definition("rich", SCHEMA), True)


def test_the_inspector_reads_columns_and_keys(here: sa.Engine) -> None:
    inspector = sa.inspect(here)
    columns = {column["name"]: column for column in inspector.get_columns("customers", SCHEMA)}
    expect("types", {name: str(column["type"].compile(postgresql.dialect())) for name, column in columns.items()}, {
        "id": "BIGINT", "name": "VARCHAR(40)", "balance": "NUMERIC(12, 2)", "born": "DATE", "seen": "TIMESTAMP WITH TIME ZONE", "tags": "TEXT[]"})
    expect("may be null", [name for name, column in columns.items() if column["nullable"]], ["born", "seen", "tags"])
    expect("default", columns["balance"]["default"] is not None and "0" in columns["balance"]["default"], True)
    expect("comments", (columns["name"]["comment"], inspector.get_table_comment("customers", SCHEMA)), ("as on the card", {"text": "who buys"}))
    expect("primary key", inspector.get_pk_constraint("customers", SCHEMA)["constrained_columns"], ["id"])
    expect("unique", [key["column_names"] for key in inspector.get_unique_constraints("customers", SCHEMA)], [["name"]])
    expect("checks", [check["name"] for check in inspector.get_check_constraints("customers", SCHEMA)], ["balance_positive"])
    expect("foreign keys", inspector.get_foreign_keys("customers", SCHEMA), [])
    expect("indexes", [index["name"] for index in inspector.get_indexes("customers", SCHEMA)], ["customers_name"])


def test_everything_is_reflected_at_once(here: sa.Engine) -> None:
    metadata = sa.MetaData(schema=SCHEMA)
    metadata.reflect(here, views=True)
    expect("tables", sorted(metadata.tables), [f"{SCHEMA}.customers", f"{SCHEMA}.orders", f"{SCHEMA}.rich"])
    expect("columns of the partitioned one", metadata.tables[f"{SCHEMA}.orders"].columns.keys(), ["id", "customer", "day"])


def test_objects_are_stored_and_found(here: sa.Engine) -> None:
    with Session(here) as session:
        session.add_all([Customer(id=n, name=f"name {n}", balance=Decimal(n * 500), born=date(1990, 1, n), tags=["a", str(n)]) for n in range(1, 6)])
        session.commit()
        rich = session.scalars(sa.select(Customer).where(Customer.balance > 1000).order_by(Customer.id)).all()
        expect("found", [(one.id, one.balance, one.born, one.tags) for one in rich], [(n, Decimal(n * 500), date(1990, 1, n), ["a", str(n)]) for n in (3, 4, 5)])
        rich[0].name = "changed"
        session.delete(rich[1])
        session.commit()
        expect("left", session.scalars(sa.select(Customer.name).order_by(Customer.id)).all(), ["name 1", "name 2", "changed", "name 5"])


def test_all_is_removed(here: sa.Engine) -> None:
    Base.metadata.drop_all(here, tables=[orders])
    with here.begin() as connection:
        connection.execute(sa.schema.DropSchema(SCHEMA, cascade=True))
