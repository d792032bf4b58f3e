// settings: what the NameNode goes by, and changes of it while it runs.
#include "dfs/namenode/live_options.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

void FillSettings(const config::Config& config, wire::SettingsReply::Builder reply) {
  const auto shown = config.Show();
  auto settings = reply.initSettings(static_cast<unsigned>(shown.size()));
  for (unsigned i = 0; i < shown.size(); ++i) {
    settings[i].setName(shown[i].name);
    settings[i].setValue(shown[i].value);
    settings[i].setOrigin(shown[i].origin);
    settings[i].setHelp(std::string(shown[i].help));
    settings[i].setLive(shown[i].live);
  }
}

void FillVersions(const std::vector<config::LiveVersion>& versions, wire::SettingsReply::Builder reply) {
  auto list = reply.initVersions(static_cast<unsigned>(versions.size()));
  config::LiveVersion before;  // of the first, what was dropped is not known: it is told whole
  for (unsigned i = 0; i < versions.size(); ++i) {
    list[i].setNumber(versions[i].number);
    list[i].setTimeMs(versions[i].time_ms);
    list[i].setUser(versions[i].user);
    const auto differences = config::Differences(before, versions[i]);
    auto changes = list[i].initChanges(static_cast<unsigned>(differences.size()));
    for (unsigned c = 0; c < differences.size(); ++c) changes.set(c, differences[c]);
    before = versions[i];
  }
}

Status ChangeSettings(config::LiveSettings& live, wire::SettingsRequest::Reader request,
                      const config::LiveSettings::Author& author) {
  const std::string name(ToView(request.getName()));
  switch (request.getAction()) {
    case wire::SettingsRequest::Action::SHOW: return OkStatus();
    case wire::SettingsRequest::Action::SET: return live.Set(name, std::string(ToView(request.getValue())), author);
    case wire::SettingsRequest::Action::UNSET: return live.Set(name, std::nullopt, author);
    case wire::SettingsRequest::Action::ROLL_BACK: return live.RollBack(request.getVersion(), author);
  }
  return Status(Code::kUnimplemented, "an unknown change of settings; the client is newer than this NameNode");
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kSettings> request, Reply<kSettings> reply) {
  TUSK_CO_TRY(CheckAdmin(core, request.getCaller(), "see or change settings"));
  if (core.settings == nullptr) co_return FailedPrecondition("this NameNode keeps no settings");
  config::LiveSettings& live = *core.settings->live;
  if (request.getAction() != wire::SettingsRequest::Action::SHOW) {
    const config::LiveSettings::Author author{std::string(ToView(request.getCaller().getUser())), core.clock.WallMillis()};
    const coordination::Term term = core.options.epoch;
    Status changed = co_await core.settings->worker.Run([&] { return ChangeSettings(live, request, author); });
    TUSK_CO_TRY(std::move(changed));
    TakeLiveOptions(live.Now(), core);
    TUSK_CO_TRY(co_await core.operator_state.Publish(OperatorState::kSettingsPart, term));
    // The setting may have replaced a part of an earlier order for the balancer.
    if (core.operator_state.has_balancer_order()) {
      TUSK_CO_TRY(co_await core.operator_state.PublishBalancer());
    }
  }
  FillSettings(live.Now(), reply);
  FillVersions(live.Versions(), reply);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
