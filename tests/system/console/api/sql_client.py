"""A console of a test's own, and a client of its SQL interface (docs/console/api.md)."""
import base64
import http.client
import json
import ssl
import urllib.parse
from contextlib import contextmanager

from local_cluster import set_flags
from waiting import wait_until

PORT = 8890


class Refused(Exception):
    def __init__(self, status, body):
        super().__init__(f"{status}: {body[:1000]!r}")
        self.status = status
        self.error = json.loads(body)["error"] if body.startswith(b"{") else {"message": body.decode()}


def refusal(status, words, function, *arguments, **options):
    """Returns the error of a request that must fail with this status and these words."""
    try:
        answer = function(*arguments, **options)
    except Refused as refused:
        assert refused.status == status and words in refused.error["message"], f"expected {status} with {words!r}, got {refused}"
        return refused.error
    raise AssertionError(f"expected {status} with {words!r}, got {str(answer)[:1000]}")


@contextmanager
def running_console(cluster, **settings):
    """Yields the process. The keywords are settings of the section `console`."""
    settings["address"] = f"{cluster.subnet}.254:{PORT}"
    flags = set_flags({f"console.{name}": value for name, value in settings.items()})
    process = cluster.spawn("tusk_console", "console", *flags, log=cluster.directory / "logs/test-console.log")
    try:
        wait_until(lambda: process.poll() is not None or Client(cluster, "ann").get("/history"), "the console", retry_on=(OSError,))
        assert process.poll() is None, cluster.log("test-console")
        yield process
    finally:
        was_running = process.poll() is None
        process.terminate()
        code = process.wait(60)
    assert code == 0 or not was_running, f"the console ended with code {code}"


class Client:
    def __init__(self, cluster, user):
        self.host, self.tls = f"{cluster.subnet}.254", None
        self.headers = {"Cookie": f"tusk_user={user}"}
        if "--secure" in cluster.flags:
            self.tls = ssl.create_default_context(cafile=cluster.directory / "security/authority.pem")
            login = f"{user}:{cluster.token_file(user).read_text().strip()}"
            self.headers = {"Authorization": "Basic " + base64.b64encode(login.encode()).decode()}

    def connect(self):
        if self.tls:
            return http.client.HTTPSConnection(self.host, PORT, context=self.tls, timeout=120)
        return http.client.HTTPConnection(self.host, PORT, timeout=120)

    def send(self, method, path, body=None, headers=None, **query):
        """Returns the response before its body has been read."""
        connection = self.connect()
        connection.request(method, f"/api/sql{path}?{urllib.parse.urlencode(query)}", body, self.headers | (headers or {}))
        response = connection.getresponse()
        if response.status != 200:
            raise Refused(response.status, response.read())
        return response

    def get(self, path, **query):
        return json.load(self.send("GET", path, **query))

    def post(self, path, **body):
        return json.load(self.send("POST", path, json.dumps(body)))

    def open(self):
        return self.post("/sessions")["session"]

    def start(self, session, sql, **options):
        return self.post(f"/sessions/{session}/run", sql=sql, **options)["run"]

    def watch(self, run, condition, what):
        return wait_until(lambda: condition(state := self.get(f"/runs/{run}", wait_ms=200)) and state, what, interval=0)

    def wait(self, run):
        return self.watch(run, lambda state: state["state"] != "running", "the end of the run")

    def run(self, session, sql, **options):
        return self.wait(self.start(session, sql, **options))

    def done(self, session, sql, **options):
        """Runs a script that must succeed."""
        run = self.run(session, sql, **options)
        assert run["state"] == "done", run
        return run

    def rows(self, session, sql):
        return self.done(session, sql)["statements"][-1]["rows"]

    def csv(self, run, statement=0):
        return self.send("GET", f"/runs/{run['run']}/csv", statement=statement).read().decode()

    def profile(self, run):
        """The profile of the last statement."""
        return self.get(f"/runs/{run['run']}/profile", statement=len(run["statements"]) - 1)

    def upload(self, name, content):
        return json.load(self.send("POST", "/uploads", content, name=name))["upload"]
