"""The histories of histories.py on MariaDB or MySQL."""
import subprocess

from binlogs import BinlogCase
from source_histories import FIRST_ROWS, Histories, History
from subscribed import tusk_session
from waiting import poll

ZONES = ["+00:00", "-03:30", "+05:45", "+13:00"]
ENUM = "enum('sad','ok')"
# Each type, with an expression of the number {0}.
TYPES = {"int": "{0}", "bigint unsigned": "{0}", "varchar(9)": "'v{0}'", "mediumtext": "(repeat(sha2({0}, 256), 160))", "decimal(9,2)": "-{0}.25", ENUM: "'ok'",
         "timestamp NULL": "'2026-01-01 02:30:00'", "datetime": "'2{0}-01-01 02:30:00'"}


class MysqlHistory(History):
    KINDS, TYPES, MISFIT = ("keyed", "child", "keyless", "partitioned"), TYPES, "'a\\0'"

    def create(self):
        t, choose, actions = self.table, self.chance.choice, ["CASCADE", "SET NULL"]
        rest = {"keyed": ", PRIMARY KEY (id))", "keyless": ")", "partitioned": ", PRIMARY KEY (id)) PARTITION BY HASH (id) PARTITIONS 2",
                "child": f", PRIMARY KEY (id), FOREIGN KEY (p) REFERENCES {t}_parent (id) ON DELETE {choose(actions)} ON UPDATE {choose(actions)})"}
        parent = f"CREATE TABLE {t}_parent (id int PRIMARY KEY); INSERT INTO {t}_parent VALUES (0), (1), (2), (3), (4);" if self.kind == "child" else ""
        return f"""{parent} CREATE TABLE {t} (id int, s int, p int, a mediumtext, b {choose(list(TYPES))}, bad varchar(9) {rest[self.kind]};
            INSERT INTO {t} (id, s, p) VALUES {', '.join(f'({n + 1}, 0, {n % 5})' for n in range(FIRST_ROWS))}"""

    def swap(self, one, other):
        return f"ALTER TABLE {self.table} RENAME COLUMN {one} TO {other}, RENAME COLUMN {other} TO {one}"

    def writes(self, n):
        parent = f"{self.table}_parent"
        return [f"DELETE FROM {parent} WHERE id % 5 = {n % 5}", f"UPDATE {parent} SET id = id + 5 WHERE id % 2 = {n % 2}",
                f"UPDATE {self.table} SET {self.stamp} = {n}, p = (SELECT max(id) FROM {parent}) WHERE p IS NULL"] if self.kind == "child" else []

    def everyday_changes(self, n, column, kind, add, insert):
        alter = f"ALTER TABLE {self.table}"
        labels = [f"{alter} MODIFY {column} enum('sad','l{n}','ok')"] if kind == ENUM else []
        return [f"{add} FIRST", f"{add} AFTER {column}", f"{alter} ADD c{n} {self.chance.choice(['int', 'varchar(9)', ENUM])} NOT NULL", f"{alter} ADD PARTITION PARTITIONS 1", *labels]

    def rewrites(self, n, column, kind, value, insert):
        t = self.table
        return [f"ALTER TABLE {t} CHANGE {column} c{n} {kind} FIRST", f"ALTER TABLE {t} TRUNCATE PARTITION p0", f"ALTER TABLE {t} MODIFY {column} mediumtext",
                f"CREATE TABLE {t}_new LIKE {t}; INSERT INTO {t}_new SELECT * FROM {t} WHERE id % 2 = 0; RENAME TABLE {t} TO {t}_old, {t}_new TO {t}; DROP TABLE {t}_old"]


class OnMysql(Histories, BinlogCase):
    history_class = MysqlHistory

    def connect(self):
        """Without a strict mode, an insertion need not name the columns that are NOT NULL."""
        self.client = self.enterContext(subprocess.Popen([*self.source.client, "--force", "--unbuffered", self.name], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                         stderr=subprocess.STDOUT, encoding="utf-8"))
        self.source_rows("SET time_zone = '+00:00', sql_mode = ''")

    def start(self, group):
        self.write("; ".join(history.create() for history in group))
        self.connect()
        self.tusk = tusk_session(self.cluster)
        self.addCleanup(self.tusk.close)
        self.tusk(f"SET search_path = {self.name}")
        self.subscribe(options=", history")

    def send(self, statement):
        print(f"{statement};\nSELECT 'done';", file=self.client.stdin, flush=True)
        lines = []
        while (line := self.client.stdout.readline()) != "done\n":
            self.assertTrue(line, lines)
            lines.append(line.removesuffix("\n"))
        return lines, not any(line.startswith("ERROR") for line in lines)

    def attempt(self, statement, chance):
        return self.send(f"SET time_zone = '{chance.choice(ZONES)}'; {statement};\nSET time_zone = '+00:00'")[1]

    def source_rows(self, query):
        lines, has_succeeded = self.send(query)
        self.assertTrue(has_succeeded, lines)
        return [tuple(line.split("\t")) for line in lines]

    def columns(self, table):
        return [(name, next(kind for kind in TYPES if kind[:3] == shown[:3])) for name, shown, *_ in self.source_rows(f"SHOW COLUMNS FROM {table}")]

    def restart_source(self):
        self.source.crash()
        self.source.start()
        self.connect()

    def catch_up(self):
        """The status is published after its commit, so this waits for one that has the mark."""
        self.source_rows("INSERT INTO marks VALUES ()")
        end = self.source_rows("SELECT /*M! @@gtid_binlog_pos */ /*!80000 @@gtid_executed */")[0][0]
        query = f"SELECT state, latest_end_lsn::text, error FROM pg_stat_subscription WHERE subname = '{self.name}'"
        self.assertTrue(poll(lambda: (row := self.tusk(query)[0])[0] == "running" and (row[1] or "").startswith(end), 120, interval=0.1), (end, self.tusk(query)))
