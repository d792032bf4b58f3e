"""Which directory may include the headers of which other one. lint.py applies these rules to every #include."""

from collections.abc import Callable

# A top-level directory may depend only on those before it.
LAYERS = ["common", "coordination", "dfs", "mapreduce", "tablets", "sqlgateway", "ingest", "python", "workflow", "cluster", "tests"]

# Inside these directories, a subdirectory may depend only on those before it.
MODULES = {
    "mapreduce": ["protocol", "records", "history", "client", "shuffle", "io", "task", "api", "map", "reduce", "host", "submit",
                  "hadoop_streaming", "distcp", "datastream", "jobtracker", "tasktracker", "command", "examples"],
    "tablets": ["protocol", "model", "client", "store", "catalog", "server", "bigtable", "hbase", "load", "api", "streams", "command",
                "shell", "examples"],
    "sqlgateway": ["values", "storage", "learning", "language", "execution", "api", "views", "server", "tools", "examples"],
    "sqlgateway/values": ["protocol", "types", "times", "strings"],
    "sqlgateway/storage": ["files", "tables", "rowlog", "catalog", "remote", "sorted_tables", "subscriptions"],
    "sqlgateway/language": ["dialect", "functions", "analyzer", "hive", "metastore"],
    "sqlgateway/execution": ["engine", "jobs", "warehouse", "models"],
    "sqlgateway/server": ["worker", "command", "gateway"],
    "sqlgateway/tools": ["pig", "mahout", "shell"],
    "ingest": ["protocol", "client", "load", "collect", "databases", "write_api", "command", "examples"],
    "workflow": ["protocol", "schedule", "model", "toml", "core", "plan", "page", "client", "steps", "oozie", "daemon", "command",
                 "examples"],
    "cluster/console": ["protocol", "web", "pages", "sql", "daemons", "operations", "rates", "command"],
}

# The parts of a stream's runtime. The other subdirectories of datastream hold templates, which all of them use.
STREAM_PARTS = ["status", "checkpoint", "runtime", "distributed", "program", "command"]

# Another top-level directory is used only through subdirectories of these names, or through the paths below. All of common is public.
PUBLIC_MODULES = {"protocol", "client", "api", "command", "shell"}
PUBLIC_PATHS = (
    "coordination/log/",
    "coordination/master/",
    "coordination/raft/",
    "dfs/s3/daemon.h",
    "mapreduce/hadoop_streaming/filter_process.h",
    "mapreduce/io/",
    "mapreduce/records/",
    "mapreduce/host/task_host.h",
    "mapreduce/task/job_program.h",
    "mapreduce/datastream/checkpoint/dfs_stream_files.h",
    "mapreduce/datastream/command/",
    "mapreduce/datastream/runtime/local_group.h",
    "mapreduce/datastream/status/stream_arguments.h",
    "mapreduce/datastream/status/stream_folder.h",
    "mapreduce/distcp/listing.h",
    "mapreduce/distcp/location.h",
    "mapreduce/distcp/options.h",
    "mapreduce/distcp/parallel.h",
    "mapreduce/distcp/webhdfs_login.h",
    "mapreduce/distcp/work_job.h",
    "sqlgateway/storage/catalog/catalog.h",
    "sqlgateway/storage/catalog/default_privileges.h",
    "sqlgateway/storage/catalog/file_names.h",
    "sqlgateway/storage/catalog/passwords.h",
    "mapreduce/submit/client_config.h",
    "mapreduce/submit/local_files.h",
    "mapreduce/datastream/stream_connector.h",
    "tablets/model/escaped_bytes.h",
    "tablets/model/key_range.h",
    "tablets/model/limits.h",
    "sqlgateway/execution/engine/scans/copy_source.h",
    "sqlgateway/execution/engine/engine.h",
    "sqlgateway/server/command/",
    "sqlgateway/tools/shell/",
    "sqlgateway/values/protocol/",
    "sqlgateway/storage/files/",
    "sqlgateway/language/hive/script.h",
    "sqlgateway/language/hive/settings.h",
    "sqlgateway/storage/remote/",
    "sqlgateway/storage/rowlog/",
    "sqlgateway/storage/subscriptions/",
    "sqlgateway/storage/tables/",
    "sqlgateway/values/times/input.h",
    "sqlgateway/values/times/zone.h",
    "sqlgateway/values/times/zone_database.h",
    "sqlgateway/values/types/type.h",
    "sqlgateway/values/types/uuid_text.h",
    "sqlgateway/views/view_discovery.h",
    "sqlgateway/views/view_leases.h",
    "sqlgateway/views/view_status.h",
    "sqlgateway/execution/warehouse/",
    "ingest/collect/command.h",
    "workflow/oozie/oozie.h",
)

# Only a worker process has SQL sessions.
SESSION_MODULE = "sqlgateway/server/worker/"

# Each forwarding header includes the new path of a header that has moved, wherever that is.
FORWARDING_HEADERS = "cluster/packaging/forwarding_headers/"

# All that these directories may contain, apart from a CMakeLists.txt or a README.md. A name with a slash is a directory.
TEST_LAYOUT = {
    "tests": ["unit/", "integration/", "system/", "faults/", "fuzz/", "bench/", "upgrade/", "harness/", "lint/",
              "pytest", "run", "release", "suites.toml", "tsan.supp"],
    "tests/system": ["cluster/", "console/", "coordination/", "dfs/", "ingest/", "install/", "mapreduce/", "sql/", "streams/",
                     "tablets/", "workflows/"],
    "tests/faults": ["chaos/", "crash/", "invariants/", "jobs/", "linearizability/", "open_files/", "raft/", "simulation/", "streams/", "sweep/"],
}
# No runner would find a file of SQL statements elsewhere.
STATEMENT_DIRECTORIES = ("tests/system/sql/statements", "tests/system/sql/hive")


def order_violation(directory: str, order: list[str], source: str, target: str) -> str | None:
    if source in order and target in order and order.index(target) > order.index(source):
        return f"{directory}{source} may not depend on {directory}{target}: the order is {' < '.join(order)}"
    return None


def include_violation(source: str, header: str) -> str | None:
    """Says why the file `source` may not include `header`, or returns None if it may. Both paths start at the repository's root."""
    ours, theirs = source.split("/"), header.split("/")
    if ours[0] == "tests" or source.startswith(FORWARDING_HEADERS):
        return None
    if ours[0] != theirs[0]:
        if finding := order_violation("", LAYERS, ours[0], theirs[0]):
            return finding
        if theirs[0] == "common" or theirs[1] in PUBLIC_MODULES or header.startswith(PUBLIC_PATHS):
            return None
        return f"{header} is not in a public interface of {theirs[0]}; tests/lint/layers.py lists them"
    if header.startswith(SESSION_MODULE) and not source.startswith(SESSION_MODULE):
        return f"only {SESSION_MODULE} has SQL sessions; use sqlgateway/execution/warehouse to read and write tables"
    if ours[:2] == theirs[:2] == ["mapreduce", "datastream"]:
        return order_violation("mapreduce/datastream/", STREAM_PARTS, ours[2], theirs[2])
    if source.startswith("cluster/console/") and theirs[1] != "console":
        return f"cluster/console may not depend on {header}: the console knows a cluster only through its services"
    depth = 2 if ours[1] == theirs[1] and len(ours) > 2 else 1
    directory = "/".join(ours[:depth])
    return order_violation(f"{directory}/", MODULES.get(directory, []), ours[depth], theirs[depth])


def placement_violation(source: str) -> str | None:
    """Finds a file in a directory that has no place in the order, and would therefore escape the rules."""
    parts = source.split("/")
    if parts[0] not in LAYERS:
        return f"{parts[0]} has no place among the layers; add it to tests/lint/layers.py"
    for depth in range(1, len(parts)):
        directory = "/".join(parts[:depth])
        if directory in MODULES and parts[depth] not in MODULES[directory]:
            return f"{directory}/{parts[depth]} has no place in the order of {directory}; add it to tests/lint/layers.py"
    return None


def layout_violation(path: str, has_source: Callable[[str], bool]) -> str | None:
    """Finds a file of any language that is outside the layout of tests/."""
    if not path.startswith("tests/") or "/__pycache__/" in path or "/." in path:
        return None
    if path.endswith(".test") and path.rpartition("/")[0] not in STATEMENT_DIRECTORIES:
        return f"no suite runs this file; move it to {' or '.join(STATEMENT_DIRECTORIES)}"
    if path.startswith("tests/unit/") and path.endswith("_test.cc") and not has_source(path.removeprefix("tests/unit/").rpartition("/")[0]):
        return "tests/unit mirrors the source; move this test to the path of the directory that it tests"
    for directory, entries in TEST_LAYOUT.items():
        name, slash, _ = path.removeprefix(f"{directory}/").partition("/")
        if path.startswith(f"{directory}/") and name + slash not in [*entries, "CMakeLists.txt", "README.md"]:
            return f"{directory}/{name} is outside the layout; {directory} has only {' '.join(entries)}"
    return None
