#include "common/net/token_state.h"

#include <charconv>
#include <mutex>

#include "common/base/refused_credentials.h"
#include "common/net/revoked_user.h"

namespace tusk::net {
namespace {

constexpr int64_t kJobSerialBase = int64_t{1} << 62;
constexpr int kJobSequenceBits = 30, kJobStartBits = 32;
constexpr std::string_view kTokenStateHead = "tusk-tokens 1\n", kTokenStateEnd = "end\n";

std::optional<int64_t> ParseSerialPart(std::string_view text) {
  int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size() || number < 0) return std::nullopt;
  return number;
}

bool TakeTokenStateLine(std::string_view name, std::string_view value, TokenState* state) {
  if (name == "revoked") {
    const auto identity = ParseIdentity(value);
    if (!identity.ok() || identity->daemon() || state->revoked.size() == TokenState::kMaxRevoked) return false;
    state->revoked.insert(ToText(*identity));
    return true;
  }
  if (name == "job-key") {
    const auto key = ParseWireKey(value);
    if (key.ok()) state->job_key = *key;
    return key.ok();
  }
  const auto serial = ParseSerialPart(value);
  if (!serial) return false;
  if (name == "newest-job") state->jobs.newest = *serial;
  if (name == "running-job") state->jobs.serials.insert(*serial);
  return name == "newest-job" || name == "running-job";
}

struct ProcessTokenState {
  std::mutex mutex;
  std::shared_ptr<const TokenState> state = std::make_shared<const TokenState>();
};

ProcessTokenState& OwnTokenState() {
  static auto* const own = new ProcessTokenState;  // Connections may outlive static objects.
  return *own;
}

bool HasToken(const Identity& identity) { return !identity.daemon() && identity.expires_s != 0; }

}  // namespace

Result<int64_t> JobSerial(std::string_view job_id) {
  constexpr std::string_view kPrefix = "job_";
  const size_t separator = job_id.rfind('_');
  if (job_id.starts_with(kPrefix) && separator >= kPrefix.size()) {
    const auto start = ParseSerialPart(job_id.substr(kPrefix.size(), separator - kPrefix.size()));
    const auto sequence = ParseSerialPart(job_id.substr(separator + 1));
    if (start && sequence && *start >> kJobStartBits == 0 && *sequence >> kJobSequenceBits == 0)
      return kJobSerialBase | *start << kJobSequenceBits | *sequence;
  }
  return InvalidArgument("cannot make a token for \"" + std::string(job_id.substr(0, 100)) +
                         "\": it is not a job ID, or its numbers are too large");
}

bool IsJobToken(const Identity& identity) { return identity.expires_s >= kJobSerialBase; }

std::string ToText(const TokenState& state) {
  std::string text(kTokenStateHead);
  for (const std::string& id : state.revoked) text += "revoked " + id + "\n";
  text += "newest-job " + std::to_string(state.jobs.newest) + "\n";
  for (const int64_t serial : state.jobs.serials) text += "running-job " + std::to_string(serial) + "\n";
  if (state.job_key) text += "job-key " + ToText(*state.job_key) + "\n";
  return text.append(kTokenStateEnd);
}

Result<TokenState> ParseTokenState(std::string_view text) {
  if (text.size() > TokenState::kMaxTextBytes || !text.starts_with(kTokenStateHead))
    return Corruption("it is not a token list of format 1");
  text.remove_prefix(kTokenStateHead.size());
  TokenState state;
  for (size_t number = 2; text != kTokenStateEnd; ++number) {
    const size_t end = text.find('\n'), space = text.find(' ');
    if (end == std::string_view::npos) return Corruption("the token list is truncated");
    if (space > end || !TakeTokenStateLine(text.substr(0, space), text.substr(space + 1, end - space - 1), &state))
      return Corruption("line " + std::to_string(number) + " of the token list is malformed");
    text.remove_prefix(end + 1);
  }
  return state;
}

Status CheckNotRevoked(const Identity& identity, const TokenState& state) {
  if (!identity.daemon() && !state.revoked.empty() && state.revoked.contains(ToText(AllCredentialsOf(identity.user))))
    return {Code::kPermissionDenied, "all tokens and certificates of " + identity.user + " have been revoked"};
  if (!HasToken(identity)) return OkStatus();
  if (!state.revoked.empty() && state.revoked.contains(ToText(identity))) {
    return {Code::kPermissionDenied, Reason::kRevokedToken,
            "the token " + ToText(identity) + " has been revoked; ask an administrator for a new one"};
  }
  if (IsJobToken(identity) && identity.expires_s <= state.jobs.newest && !state.jobs.serials.contains(identity.expires_s)) {
    return {Code::kPermissionDenied,
            "this token of " + identity.user + " belongs to a job that has ended; use a token from `tusk security token`"};
  }
  return OkStatus();
}

void UseTokenState(std::shared_ptr<const TokenState> state) {
  const std::lock_guard lock(OwnTokenState().mutex);
  OwnTokenState().state.swap(state);
}

std::shared_ptr<const TokenState> TokenStateInUse() {
  const std::lock_guard lock(OwnTokenState().mutex);
  return OwnTokenState().state;
}

Status CheckNotRevoked(const Identity& identity) {
  if (identity.daemon()) return OkStatus();
  const auto state = TokenStateInUse();
  if (state == nullptr) {
    return Unavailable("this daemon cannot check tokens, because it has not reached the NameNode since it started; try again");
  }
  Status valid = CheckNotRevoked(identity, *state);
  // The last requests of a killed job's tasks are refused routinely, which is no reason for an alert.
  if (!valid.ok() && !IsJobToken(identity)) ++refused_credentials;
  return valid;
}

}  // namespace tusk::net
