// Judges conditions that daemons report about themselves: whom they trust, certificates, metadata disks and SQL workers.
#include <algorithm>

#include "cluster/doctor/diagnose.h"
#include "common/base/time_text.h"
#include "common/security/settings.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

// The alert CertificateExpires has the same two limits.
constexpr int64_t kCertificateWarningMs = int64_t{30} * 24 * 3'600'000, kCertificateCriticalMs = int64_t{7} * 24 * 3'600'000;
constexpr int64_t kRecentInvalidationMs = 3'600'000;

// This is only advice, because the operator has asked for it. Daemons with the same list get one finding.
void DiagnoseOpenAccess(const ClusterFacts& facts, std::vector<Finding>* findings) {
  const auto report = [&](std::string HostFacts::*list, const char* kind, const std::string& whom, std::string_view setting) {
    std::map<std::string, std::vector<std::string>> daemons_by_list;
    for (const DaemonFacts& daemon : facts.daemons) {
      if (daemon.host && !((*daemon.host).*list).empty()) daemons_by_list[(*daemon.host).*list].push_back(daemon.member.name);
    }
    for (const auto& [trusted, names] : daemons_by_list) {
      findings->push_back(
          {Finding::Severity::kAdvice, kind, names.size() == facts.daemons.size() ? "the cluster" : FirstAndOthers(names),
           (names.size() == 1 || names.size() == facts.daemons.size() ? "is open to " : "are open to ") + whom + trusted,
           std::string(setting) + " admits them without authentication",
           "tusk security show    (unless you trust them all, secure the cluster and shorten that list)"});
    }
  };
  report(&HostFacts::trusted_accounts, "open-to-accounts", "the local accounts ", security::kTrustedAccounts.name);
  report(&HostFacts::trusted_networks, "open-to-networks", "everybody in ", security::kTrustedNetworks.name);
}

// Daemons often share one certificate, so those with the same expiry time get one finding.
void DiagnoseCertificates(const ClusterFacts& facts, std::vector<Finding>* findings) {
  std::map<int64_t, std::vector<std::string>> daemons_by_expiry_ms;
  for (const DaemonFacts& daemon : facts.daemons) {
    const std::optional<double> seconds = facts.Metric(daemon.member.name, kCertificateExpiryMetric);
    if (!seconds || *seconds <= 0 || *seconds * 1000 >= static_cast<double>(facts.now_ms + kCertificateWarningMs)) continue;
    daemons_by_expiry_ms[static_cast<int64_t>(*seconds * 1000)].push_back(daemon.member.name);
  }
  for (const auto& [expiry_ms, names] : daemons_by_expiry_ms) {
    const int64_t left_ms = expiry_ms - facts.now_ms;
    findings->push_back({left_ms < kCertificateCriticalMs ? Finding::Severity::kCritical : Finding::Severity::kWarning,
                         "certificate-expires", "a certificate of " + FirstAndOthers(names),
                         (left_ms > 0 ? "expires at " : "expired at ") + TimeText(expiry_ms, "%Y-%m-%d %H:%M UTC", true),
                         "peers and clients refuse an expired certificate", "tusk security renew"});
  }
}

void DiagnoseKeytabs(const ClusterFacts& facts, std::vector<Finding>* findings) {
  for (const DaemonFacts& daemon : facts.daemons) {
    const std::string problem = text::TextOf(facts.StatusOf(daemon.member.name), "kerberos_problem");
    if (problem.empty()) continue;
    findings->push_back({Finding::Severity::kWarning, "keytab", daemon.member.name, "cannot accept all Kerberos tickets", problem,
                         "klist -k KEYTAB    (on its machine; then add the principal)"});
  }
}

void DiagnoseMetadataDisks(const ClusterFacts& facts, std::vector<Finding>* findings) {
  for (const auto& [role, status] : facts.statuses) {
    const bool repeats_active_master = facts.CountOf(role) > 1 && !facts.GroupOf(role).empty();
    if (repeats_active_master || !text::FlagOf(text::ObjectOf(&status), "metadata_disk_full")) continue;
    findings->push_back({Finding::Severity::kCritical, "metadata-disk-full", role, "has a full metadata disk",
                         text::TextOf(text::ObjectOf(&status), "metadata_disk_reason"),
                         "df -h    (on its machine; then free space there)"});
  }
}

void DiagnoseSqlWorkers(const ClusterFacts& facts, std::vector<Finding>* findings) {
  const int64_t last_ms = text::WholeOf(facts.StatusOf("sqlgateway"), "last_worker_invalidated_ms");
  if (last_ms <= 0 || last_ms < facts.now_ms - kRecentInvalidationMs) return;
  findings->push_back({Finding::Severity::kWarning, "sql-worker-invalidated", "a SQL worker",
                       "became unusable within the last hour, and was replaced",
                       "a statement caused an internal error in the SQL engine", "tusk logs sqlgateway --level warning"});
}

void DiagnoseViews(const ClusterFacts& facts, std::vector<Finding>* findings) {
  // Without the NameNode, the gateway's knowledge is old.
  if (!facts.statuses.contains("namenode")) return;
  for (const auto& view : text::ListOf(facts.StatusOf("sqlgateway"), "failing_views")) {
    findings->push_back({Finding::Severity::kWarning, "view-fails",
                         "the continuous view " + text::TextOf(text::ObjectOf(&view), "name"), "serves old rows",
                         text::TextOf(text::ObjectOf(&view), "error"), "tusk sql -c 'SELECT * FROM pg_continuous_views'"});
  }
}

}  // namespace

void DiagnoseServices(const ClusterFacts& facts, std::vector<Finding>* findings) {
  DiagnoseOpenAccess(facts, findings);
  DiagnoseCertificates(facts, findings);
  DiagnoseKeytabs(facts, findings);
  DiagnoseMetadataDisks(facts, findings);
  DiagnoseSqlWorkers(facts, findings);
  DiagnoseViews(facts, findings);
  DiagnoseFlows(facts, findings);
  DiagnoseSubscriptions(facts, findings);
}

}  // namespace tusk::cluster
