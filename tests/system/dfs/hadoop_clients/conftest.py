"""hdfs:// with unmodified programs that others wrote. With TUSK_TEST_REAL_HDFS=1 they use a real HDFS instead, to check the tests themselves."""
import os

import pytest
from hadoop_target import real_hdfs, tusk


@pytest.fixture
def target(request):
    """A new file system for each test. One with the mark `cluster` needs Tusk, started with the mark's flags."""
    mark, start = request.node.get_closest_marker("cluster"), getattr(request, "param", tusk)
    if os.environ.get("TUSK_TEST_REAL_HDFS"):
        if mark or start is not tusk:
            pytest.skip("it needs Tusk")
        start = real_hdfs
    with start(*mark.args if mark else ()) as started:
        yield started
