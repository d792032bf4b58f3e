"""What the sweep needs to know about an operation, and the rule by which it judges one trial."""
import contextlib
import itertools
import re
import shutil
import signal

from local_cluster import CommandFailed
from waiting import wait_until

PATIENCE_SECONDS = 60
# These programs also work on their own, so their calls count only in the scenarios that name them.
DAEMONS = {"jobtracker", "tasktracker", "sqlgateway", "tusk_sqlworker", "tusk_sqlviews", "tusk_sqlsubscriptions", "tusk_ingest", "tusk_tablets",
           "tusk_flow"}
# A master exits when its own log fails, which tests/faults/simulation and tests/faults/crash cover.
SWEPT_DIRECTORIES = re.compile(r"/scratch|/cluster/data/node\d+/tasktracker")
TRIAL_NUMBERS = itertools.count(1)


class WrongResult(AssertionError):
    """The product has broken the rule of the sweep."""


def expect_equal(what, found, *allowed):
    if found not in allowed:
        raise WrongResult(f"{what}: found {found!r:.600}, expected {' or '.join(f'{one!r:.600}' for one in allowed)}")


def write_tree(directory, files):
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)


def read_tree(directory):
    """Leaves out the temporary files of the shell, which it cannot remove during an outage."""
    files = [file for file in sorted(directory.rglob("*")) if file.is_file() and file.suffix != "._COPYING_"]
    return {str(file.relative_to(directory)): file.read_text(errors="replace") for file in files}


class Scenario:
    """One operation. Each trial has a new `name`, and with it the DFS directory `remote` and the local directory `local`."""
    daemons: tuple[str, ...] = ()
    # Whether the operation is also repeated after it has succeeded, which finds failures that a cache has kept.
    is_idempotent = False

    def __init__(self, cluster):
        self.cluster = cluster
        # What is entered here lasts until the scenario's last trial has ended.
        self.resources = contextlib.ExitStack()
        self.take_new_name("shared")

    def set_up(self):
        """Makes what all trials share."""

    def prepare(self):
        """Makes the state on which one trial operates."""

    def operate(self):
        """Runs under the fault. Returns a result for `check`, or raises CommandFailed if the product reports an error."""
        raise NotImplementedError

    def check(self, result):
        """Raises an AssertionError unless the result and the stored state are right."""
        raise NotImplementedError

    def check_failure(self, error):
        """Raises an AssertionError if a failed operation has done harm. Returns True if it has taken effect and must not be repeated."""

    def repeat(self):
        return self.operate()

    def clean_up(self):
        """Ends what would disturb later trials."""

    def run_trial(self, injector, plan):
        """Returns the error that the operation has reported under the plan, or None."""
        self.take_new_name("trial")
        try:
            self.prepare()
            error = self.operate_and_check(injector, plan)
        except Exception:
            # A failure to clean up must not hide its cause.
            with contextlib.suppress(AssertionError):
                self.clean_up()
            raise
        self.clean_up()
        shutil.rmtree(self.local)
        return error

    def operate_and_check(self, injector, plan):
        try:
            with injector.following(plan):
                result = self.operate()
        except CommandFailed as error:
            self.recover(error)
            return error
        self.check(result)
        if self.is_idempotent:
            self.check(self.repeat())
        return None

    def recover(self, error):
        """A repetition may be refused at first, while a lease expires or a service opens its log again."""
        def is_done():
            nonlocal error
            if self.check_failure(error):
                return True
            try:
                result = self.repeat()
            except CommandFailed as refusal:
                error = refusal
                raise
            self.check(result)
            return True

        self.wait_until(is_done, f"a successful repetition after: {error}", interval=0.5)

    def concerns(self, call):
        if call.kind == "renew_lease" or call.program in DAEMONS.difference(self.daemons):
            return False
        if any(name != self.name for name in re.findall(r"trial_\d+", call.subject)):
            return False
        return call.store != "disk" or bool(SWEPT_DIRECTORIES.match(call.subject))

    def take_new_name(self, prefix):
        self.name = f"{prefix}_{next(TRIAL_NUMBERS)}"
        self.remote = f"/{self.name}"
        self.local = self.cluster.scratch / self.name
        self.local.mkdir()

    def wait_until(self, condition, what, interval=0.05):
        return wait_until(condition, what, PATIENCE_SECONDS, interval=interval, retry_on=(CommandFailed,))

    def run(self, *command, **options):
        """Returns the standard output. Neither a crash nor an exit without a message counts as reporting an error."""
        done = self.cluster.run(*command, **options)
        if done.returncode == 0:
            return done.stdout
        words = " ".join(map(str, command))
        # A process ends itself with this message when it cannot write a master's log.
        if done.returncode < 0 and "what is on disk is unknown" not in done.stderr:
            raise WrongResult(f"{words} died of {signal.Signals(-done.returncode).name}: {done.stderr[-1000:]}")
        if not done.stderr and not done.stdout:
            raise WrongResult(f"{words} failed without a message")
        raise CommandFailed(f"{words:.100}: {(done.stderr or done.stdout)[-1000:].strip()}")

    def tusk(self, *words, **options):
        return self.run("tusk", *words, **options)

    def dfs(self, *words, **options):
        """The shell knows the NameNode by a name, so that its look-up can fail."""
        return self.tusk("dfs", *words, env={"TUSK_DFS_NAMENODE_ADDRESS": f"namenode.{self.cluster.subnet}.251.test:8020"}, **options)

    def sql(self, *statements):
        """Returns the rows. The schema of the trial's name comes first in the search path."""
        words = [word for statement in (f"SET search_path = {self.name}, public", *statements) for word in ("-c", statement)]
        return self.tusk("sql", "-qAt", "-v", "ON_ERROR_STOP=1", *words).splitlines()

    def upload(self, files):
        """Creates the directory `remote` with these files."""
        write_tree(self.local / "upload", files)
        self.dfs("-put", self.local / "upload", self.remote)

    def download(self, subdirectory=""):
        shutil.rmtree(self.local / "download", ignore_errors=True)
        self.dfs("-get", self.remote, self.local / "download")
        return read_tree(self.local / "download" / subdirectory)

    def leave_open_file(self, text):
        """Returns a DFS directory with one file whose writer has synced this text and died."""
        directory = f"{self.remote}/open"
        write_tree(self.local, {"app.log": text,
                                "collect.toml": f'spool = "{self.local}/spool"\n[flows.app]\nfiles = "{self.local}/app.log"\nto = "{directory}"\n'})
        with self.cluster.spawn("tusk", "collect", self.local / "collect.toml", log=self.local / "collect.out") as collector:
            try:
                self.wait_until(lambda: self.dfs("-cat", f"{directory}/*.log") == text, "the collected lines")
            finally:
                collector.kill()
        return directory
