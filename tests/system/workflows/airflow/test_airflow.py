"""Airflow's own operators drive a cluster. The DAG and the connections are taken from the manual."""
import re
import subprocess
import unittest

from local_cluster import ROOT, LocalCluster

PAGE = (ROOT / "docs/workflows/airflow.md").read_text()
TOOLS = ROOT / "build/airflow-tools"
AIRFLOW = TOOLS / "bin/airflow"
PACKAGES = ("apache-airflow", "apache-airflow-providers-apache-hdfs", "apache-airflow-providers-postgres")


def block(language):
    return re.search(rf"```{language}\n(.*?)```", PAGE, re.DOTALL)[1]


class Airflow(unittest.TestCase):
    def test_the_manuals_dag_runs_and_can_be_repeated(self):
        subprocess.run([ROOT / "tests/harness/python_tools", TOOLS, *PACKAGES], check=True)
        cluster = self.enterContext(LocalCluster("--flows", nodes=1))
        home = cluster.scratch
        (home / "dags").mkdir()
        (home / "dags/hits.py").write_text(block("python").replace("/srv/", f"{home}/"))
        (home / "report.toml").write_text(block("toml"))
        (home / "access.log").write_text("/home\t200\n/shop\t200\n/home\t404\n")
        user = cluster.tusk("sql", "-At", "-c", "SELECT current_user").strip()
        for name, value in re.findall(r"export (AIRFLOW_\w+)='(.*)'", block("console")):
            cluster.env[name] = value.replace("namenode:9870", cluster.setting("dfs.namenode_http_address")).replace(
                "gateway:5432", cluster.setting("sql.address")).replace("ann@", f"{user}@")
        cluster.env |= {"AIRFLOW_HOME": str(home), "AIRFLOW__CORE__LOAD_EXAMPLES": "false", "no_proxy": "*"}
        cluster.expect(AIRFLOW, "db", "migrate", timeout=600)
        for _ in range(2):
            cluster.expect(AIRFLOW, "dags", "test", "hits", "2026-01-05", timeout=600)
            self.assertEqual(cluster.tusk("sql", "-At", "-c", "SELECT * FROM hits ORDER BY page").split(), ["2026-01-05|/home|2", "2026-01-05|/shop|1"])
            self.assertEqual(cluster.tusk("sql", "-At", "-c", "SELECT * FROM totals").split(), ["2026-01-05|3"])
