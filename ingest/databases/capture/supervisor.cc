#include "ingest/databases/capture/supervisor.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"

namespace tusk::databases::capture {

using sql::remote::Subscription;
using sql::subscriptions::SubscriptionStatus;

Status Supervisor::Supervise() {
  std::erase_if(stopping_, [](const auto& job) { return job->has_ended(); });
  if (!files_) {
    TUSK_ASSIGN(files_, dfs::FileSystem::Connect(options_.client));
  }
  TUSK_ASSIGN(std::vector<Subscription> enabled,
              listing_.Get([this] { return sql::remote::ListSubscriptions(*files_, options_.warehouse); }));
  std::erase_if(enabled, [](const Subscription& subscription) { return !subscription.enabled; });
  for (auto& [id, supervised] : supervised_) {
    if (supervised.job && std::ranges::count(enabled, supervised.job->subscription()) == 0) StopJob(&supervised);
  }
  std::erase_if(supervised_, [&](const auto& entry) { return std::ranges::count(enabled, entry.first, &Subscription::id) == 0; });
  Status failure;
  for (const Subscription& subscription : enabled) {
    const Status renewed = RenewStatus(subscription, &supervised_[subscription.id]);
    if (!renewed.ok() && renewed.code() != Code::kNotFound) failure = renewed.WithContext(subscription.name);
  }
  return failure;
}

void Supervisor::StopJob(Supervised* supervised) {
  if (!supervised->job) return;
  supervised->job->control().Stop();
  stopping_.push_back(std::move(supervised->job));
  supervised->looked_ms = 0;
}

Status Supervisor::RenewStatus(const Subscription& subscription, Supervised* supervised) {
  const int64_t now_ms = Clock::System().WallMillis();
  const bool has_news = supervised->job && supervised->job->control().status() != supervised->published;
  if (!has_news && std::abs(now_ms - supervised->looked_ms) < sql::subscriptions::kStatusRenewalMillis) return OkStatus();
  const std::string directory = sql::remote::SubscriptionFolder(options_.warehouse, subscription);
  TUSK_ASSIGN(const std::optional<SubscriptionStatus> stored, sql::subscriptions::ReadStatus(*files_, directory));
  supervised->looked_ms = now_ms;
  if (stored && stored->gateway != options_.gateway && !stored->IsExpired(now_ms)) {
    StopJob(supervised);
    return OkStatus();
  }
  if (!supervised->job) {
    TUSK_TRY(spill_folder_.status());
    SubscriptionStatus first = stored.value_or(SubscriptionStatus());
    first.state = "starting";
    first.error = first.hold_token = first.hold_state = "";
    first.gateway = options_.gateway;
    first.pid = ::getpid();
    supervised->job = std::make_unique<Job>(Job::Options{subscription, options_.client, options_.warehouse,
                                                         spill_folder_.path() + "/" + std::to_string(++jobs_started_),
                                                         options_.allowed_hosts, std::move(first)});
  }
  SubscriptionStatus status = supervised->published = supervised->job->control().status();
  status.renewed_ms = now_ms;
  if (status.state == "starting" && !options_.last_end.empty())
    status.error = "the process " + std::string(sql::remote::kSubscriptionProgram) + " " + options_.last_end;
  return sql::subscriptions::WriteStatus(*files_, directory, status);
}

}  // namespace tusk::databases::capture
