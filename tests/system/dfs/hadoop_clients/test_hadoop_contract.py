"""The contract tests that Hadoop runs against HDFS, from its test jars and with its options. Only the class that starts the cluster is replaced."""
import re
import zipfile
from collections import Counter
from glob import glob

import maven
import pytest
from apache_hadoop import NEWEST, VERSIONS, client_libraries
from hadoop_target import JAVA, tusk, tusk_with_token

HDFS_TESTS = "org.apache.hadoop.fs.contract.hdfs."
OTHER_TESTS = [f"ContractTests${name}" for name in ("Concat", "ContentSummary", "CopyFromLocal", "FileSystemBase", "FileSystemOperations",
                                                    "FileContextOperations")]


def libraries_of_tests(version):
    return maven.libraries(f"hadoop-tests-{version}", f"org.apache.hadoop:hadoop-common:{version}:tests", f"org.apache.hadoop:hadoop-hdfs:{version}:tests",
                           "junit:junit:4.13.2", "org.assertj:assertj-core:3.12.2", "org.mockito:mockito-core:2.28.2", "commons-io:commons-io:2.14.0",
                           "commons-codec:commons-codec:1.15", "org.apache.commons:commons-lang3:3.12.0", "org.eclipse.jetty:jetty-util:9.4.53.v20231009")


def hdfs_test_classes(version):
    [jar] = glob(f"{libraries_of_tests(version)}hadoop-hdfs-*.jar")
    with zipfile.ZipFile(jar) as archive:
        names = [match[1] for name in archive.namelist() if (match := re.fullmatch(rf"{HDFS_TESTS}(Test\w+)\.class", name))]
    # This one reaches into the in-process cluster, so ContractTests has a class in its place.
    names.remove("TestHDFSContractConcat")
    return [HDFS_TESTS + name for name in sorted(names)]


def run_classes(target, version, classes):
    class_path = maven.compiled(f"{client_libraries(version)}:{libraries_of_tests(version)}", JAVA / "ContractTests.java", JAVA / "HDFSContract.java")
    # HDFS's options for the tests, contract/hdfs.xml, are published only with the tests' sources.
    options = maven.libraries(f"hdfs-test-sources-{version}", f"org.apache.hadoop:hadoop-hdfs:{version}:test-sources")
    output = target.run(*target.java(f"{class_path}:{options}", "ContractTests", *classes)).stdout
    results = re.findall(r"^(passed|skipped|failed) (.*)$", output, re.MULTILINE)
    counts = Counter(result for result, _ in results)
    assert counts["passed"] > 0 and counts["failed"] == 0, f"{dict(counts)}\n" + "\n".join(f"{result} {test}" for result, test in results if result != "passed")
    print(f"Hadoop {version}, {counts['passed']} tests passed, {counts['skipped']} skipped themselves")


@pytest.mark.parametrize(("target", "version"), [*((tusk, version) for version in VERSIONS), (tusk_with_token, NEWEST)], indirect=["target"])
def test_whole_contract(target, version):
    if target.cluster:
        # Some tests empty the root, in which a JobTracker would create its staging directory again.
        target.cluster.kill("jobtracker")
    run_classes(target, version, hdfs_test_classes(version) + OTHER_TESTS)


@pytest.mark.ci
def test_short_contract(target):
    run_classes(target, NEWEST, [f"{HDFS_TESTS}TestHDFSContract{name}" for name in ("Append", "Create", "Delete", "LeaseRecovery", "Rename", "Seek")])
