"""Makes many empty tables quickly, by copying the log of one."""
import shutil
from concurrent.futures import ThreadPoolExecutor

WAREHOUSE = "/user/tusk/warehouse"
CLIENTS = 32


def create_many_tables(cluster, count, schema="many"):
    """The tables are named t00000, t00001 and so on, and everybody may read them."""
    cluster.tusk("sql", "-c", f"CREATE TABLE {schema}_model (id bigint, name text)")
    log = cluster.tusk("dfs", "-cat", f"{WAREHOUSE}/public/{schema}_model/_delta_log/{0:020}.json")
    tree = cluster.scratch / schema
    for number in range(count):
        directory = tree / f"t{number:05}/_delta_log"
        directory.mkdir(parents=True)
        (directory / f"{0:020}.json").write_text(log)
    cluster.tusk("sql", "-c", f"CREATE SCHEMA {schema}")
    # Each directory waits for a sync of the NameNode's log, which concurrent clients share.
    tables = sorted(tree.iterdir())
    with ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(lambda first: cluster.tusk("dfs", "-put", "-d", *tables[first::CLIENTS], f"{WAREHOUSE}/{schema}", timeout=None),
                      range(min(CLIENTS, count))))
    shutil.rmtree(tree)
