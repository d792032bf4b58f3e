"""What every service promises on a secured cluster with three masters. soak.py shows that nothing grows."""
import base64
import getpass
import json
import ssl
import time
import unittest
import urllib.request

from free_subnet import free_subnet
from local_cluster import CommandFailed
from services import all_services
from waiting import poll, wait_until


def refusal(service):
    try:
        service.advance()
    except CommandFailed as error:
        return str(error).lower()
    return ""


class Contract(unittest.TestCase):
    def setUp(self):
        self.cluster, self.services = self.enterContext(all_services("--monitoring", nodes=2, subnet=free_subnet()))
        self.processes = self.cluster.processes()
        self.background = [service for service in self.services if service.alert]
        self.all_go_on()

    def for_each(self, services, *steps):
        for step in steps:
            for service in services:
                with self.subTest(service.name):
                    step(service)

    def all_go_on(self):
        self.for_each(self.services, lambda service: service.advance(), lambda service: service.await_total())

    def fetch(self, url):
        trust = ssl.create_default_context(cafile=self.cluster.directory / "security/authority.pem")
        login = f"{getpass.getuser()}:{self.cluster.token_file(getpass.getuser()).read_text().strip()}"
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
        with opener.open(urllib.request.Request(url, headers={"Authorization": "Basic " + base64.b64encode(login.encode()).decode()}), timeout=60) as answer:
            return answer.read().decode()

    def alerts(self):
        alerts = json.loads(self.fetch(self.processes["prometheus"]["url"] + "/api/v1/alerts"))["data"]["alerts"]
        return " ".join(alert["labels"]["alertname"] for alert in alerts if alert["state"] == "firing")

    def exceed_quotas(self):
        for service in self.services:
            service.exceed_quota()
        self.for_each(self.background, lambda service: service.advance())

    def await_refusals(self):
        self.for_each([service for service in self.services if not service.alert], lambda service: wait_until(lambda: "quota" in refusal(service), "a refusal", 60, interval=1))

    def test_renewed_tokens_are_used(self):
        for service in self.services:
            old = self.cluster.scratch / f"{service.name}.old"
            old.hardlink_to(self.cluster.token_file(service.name))
            service.renew_token(3600)
            self.cluster.tusk("security", "revoke", "--file", old)
        self.all_go_on()

    def test_clients_fail_over(self):
        """The lists of gateways, ingest servers and coordinators always begin with one that is down."""
        for number in 1, 2:
            for name in self.cluster.leader("namenode"), self.cluster.leader("jobtracker"), f"scheduler{number}", f"node{number}/tabletserver":
                self.cluster.kill(name)
            self.all_go_on()
            self.cluster.restart("down")

    def test_quotas_hold_and_failures_show_within_a_minute(self):
        self.exceed_quotas()
        deadline = time.monotonic() + 60

        def shows(text, read):
            poll(lambda: text in read(), deadline - time.monotonic(), interval=2)
            self.assertIn(text, read())

        console = self.processes["console"]["url"].replace("http:", "https:")
        self.for_each(self.background, lambda service: shows(service.alert, self.alerts), lambda service: shows("quota", service.status),
                      lambda service: shows(service.name, lambda: self.cluster.run("tusk", "doctor", "--patience", "30000").stdout),
                      lambda service: shows(service.name, lambda: json.dumps(json.loads(self.fetch(console + "/api/health"))["findings"])))
        self.await_refusals()

    def test_users_above_their_quota_can_delete(self):
        self.exceed_quotas()
        self.for_each(self.background, lambda service: wait_until(lambda: "quota" in service.status(), "the failure shows", interval=2))
        self.await_refusals()
        before = {service: service.space() for service in self.services}
        self.for_each(self.services, lambda service: service.remove(), lambda service: wait_until(lambda: service.space() < before[service], "free space", 60, interval=1))
