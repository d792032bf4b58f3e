"""The scenario of a flow."""
from scenario import Scenario, expect_equal, write_tree

DAY = "2024-03-01"


class Flow(Scenario):
    """One step replaces a file if a path exists. The next inserts what the first has printed, exactly once, also across `rerun --failed`."""
    daemons = ("tusk_flow", "tusk_sqlworker")

    def prepare(self):
        self.upload({"in": "7\n", "out": "old\n"})
        self.sql(f"CREATE TABLE {self.name} (v text)")
        write_tree(self.local, {"flow.toml": f"""
name = "{self.name}"
wait = "{self.remote}/in"

[step.copy]
when = {{ exists = "{self.remote}/in" }}
files = "{self.remote}/in"
makes = "{self.remote}/out"
run = "tusk dfs -appendToFile in {self.remote}/out; read value <in; echo value=$value"

[step.insert]
after = "copy"
sql = "INSERT INTO {self.name} VALUES (${{step.copy.value}})"
"""})
        self.tusk("flow", "add", self.local / "flow.toml")

    def operate(self):
        self.tusk("flow", "run", self.name, DAY)

    def repeat(self):
        self.tusk("flow", "rerun", self.name, "--failed", "--wait")

    def check(self, result):
        expect_equal("the files", self.download(), {"in": "7\n", "out": "7\n"})
        expect_equal("the rows", self.sql(f"SELECT * FROM {self.name}"), ["7"])

    def clean_up(self):
        self.tusk("flow", "remove", self.name)
        self.sql(f"DROP TABLE {self.name}")
