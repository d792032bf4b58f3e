"""Within one cluster, `tusk distcp` leaves the trees that Hadoop's DistCp leaves."""
import unittest

import pytest
from hadoop_results import check_scenarios, web_files
from local_cluster import LocalCluster


@pytest.mark.ci
class Rules(unittest.TestCase):
    maxDiff = None

    def test_each_scenario_ends_as_with_hadoop(self):
        with LocalCluster("--set", "dfs.list_limit=3") as cluster:
            files = web_files(cluster)
            check_scenarios(self, cluster, (files, files), lambda side: side.root)
