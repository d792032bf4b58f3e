"""Which directory may include the headers of which other one. lint.py applies these rules to every #include."""

# A top-level directory may depend only on those before it.
LAYERS = ["common", "coordination", "dfs", "mapreduce", "tablets", "sqlgateway", "ingest", "python", "workflow", "console", "cluster",
          "tests"]

# Inside these directories, a subdirectory may depend only on those before it.
MODULES = {
    "mapreduce": ["protocol", "records", "history", "client", "shuffle", "io", "task", "api", "map", "reduce", "host", "submit",
                  "hadoop_streaming", "distcp", "datastream", "jobtracker", "tasktracker", "command", "examples"],
    "tablets": ["protocol", "model", "client", "store", "catalog", "server", "bigtable", "hbase", "load", "api", "streams", "command",
                "shell", "examples"],
    "sqlgateway": ["protocol", "types", "times", "strings", "files", "dialect", "functions", "analyzer", "hive", "learning", "tables",
                   "rowlog", "catalog", "remote", "sorted_tables", "subscriptions", "engine", "jobs", "warehouse", "api", "views", "models",
                   "worker", "pig", "mahout", "command", "gateway", "shell", "examples"],
    "ingest": ["protocol", "client", "load", "collect", "databases", "write_api", "command", "examples"],
    "workflow": ["protocol", "schedule", "model", "toml", "core", "plan", "page", "client", "steps", "oozie", "daemon", "command",
                 "examples"],
    "console": ["protocol", "web", "pages", "sql", "daemons", "rates", "command"],
}

# The parts of a stream's runtime. The other subdirectories of datastream hold templates, which all of them use.
STREAM_PARTS = ["status", "checkpoint", "runtime", "distributed", "program", "command"]

# Another top-level directory is used only through subdirectories of these names, or through the paths below. All of common is public.
PUBLIC_MODULES = {"protocol", "client", "api", "command", "shell"}
PUBLIC_PATHS = (
    "coordination/log/",
    "coordination/master/",
    "coordination/raft/",
    "mapreduce/hadoop_streaming/filter_process.h",
    "mapreduce/io/",
    "mapreduce/records/",
    "mapreduce/host/task_host.h",
    "mapreduce/task/job_program.h",
    "mapreduce/datastream/checkpoint/dfs_stream_files.h",
    "mapreduce/datastream/command/",
    "mapreduce/datastream/runtime/local_group.h",
    "mapreduce/datastream/status/stream_arguments.h",
    "mapreduce/distcp/options.h",
    "mapreduce/submit/client_config.h",
    "mapreduce/datastream/stream_connector.h",
    "tablets/model/key_range.h",
    "tablets/model/limits.h",
    "sqlgateway/engine/copy_source.h",
    "sqlgateway/engine/engine.h",
    "sqlgateway/files/",
    "sqlgateway/hive/calendar.h",
    "sqlgateway/hive/settings.h",
    "sqlgateway/hive/time_text.h",
    "sqlgateway/remote/",
    "sqlgateway/rowlog/",
    "sqlgateway/subscriptions/",
    "sqlgateway/tables/",
    "sqlgateway/times/input.h",
    "sqlgateway/times/zone.h",
    "sqlgateway/times/zone_database.h",
    "sqlgateway/types/type.h",
    "sqlgateway/types/uuid_text.h",
    "sqlgateway/views/view_discovery.h",
    "sqlgateway/views/view_status.h",
    "sqlgateway/warehouse/",
    "ingest/collect/command.h",
    "workflow/oozie/oozie.h",
)

# Only a worker process has SQL sessions.
SESSION_MODULE = "sqlgateway/worker/"

# Each forwarding header includes the new path of a header that has moved, wherever that is.
FORWARDING_HEADERS = "cluster/packaging/forwarding_headers/"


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
        return f"only {SESSION_MODULE} has SQL sessions; use sqlgateway/warehouse to read and write tables"
    if ours[:2] == theirs[:2] == ["mapreduce", "datastream"]:
        return order_violation("mapreduce/datastream/", STREAM_PARTS, ours[2], theirs[2])
    return order_violation(f"{ours[0]}/", MODULES.get(ours[0], []), ours[1], theirs[1])


def placement_violation(source: str) -> str | None:
    """Finds a file in a directory that has no place in the order, and would therefore escape the rules."""
    parts = source.split("/")
    if parts[0] not in LAYERS:
        return f"{parts[0]} has no place among the layers; add it to tests/lint/layers.py"
    if parts[0] in MODULES and parts[1] not in MODULES[parts[0]]:
        return f"{parts[0]}/{parts[1]} has no place in the order of {parts[0]}; add it to tests/lint/layers.py"
    return None
