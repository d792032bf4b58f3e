#include "tests/faults/linearizability/znode_history.h"

#include <array>
#include <cstdio>
#include <iterator>
#include <sstream>

namespace tusk::linearizability {
namespace {

constexpr std::array<std::string_view, 8> kCallNames = {"create", "delete", "set", "get", "exists", "add", "remove", "list"};

uint64_t ChildBit(const Operation& operation) { return uint64_t{1} << (operation.value % kMaxChildren); }

bool IsExpected(int32_t expected, int32_t version) { return expected == -1 || expected == version; }

std::string Millis(int64_t nanoseconds) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.3f ms", static_cast<double>(nanoseconds) / 1e6);
  return text.data();
}

std::string ErrorText(ZError error) {
  switch (error) {
    case ZError::kOk: return "ok";
    case ZError::kNoNode: return "no node";
    case ZError::kNodeExists: return "exists already";
    case ZError::kBadVersion: return "another version";
    case ZError::kNotEmpty: return "has children";
    default: return "error " + std::to_string(static_cast<int>(error));
  }
}

std::string ChildrenText(uint64_t children) {
  std::string text = "children";
  for (int64_t i = 0; i < kMaxChildren; ++i) {
    if ((children >> i & 1) != 0) text += " " + std::to_string(i);
  }
  return children == 0 ? "no children" : text;
}

std::string AnswerText(const Operation& operation) {
  if (operation.end == kNever) return "no answer";
  std::string text = ErrorText(operation.answer.error);
  if (operation.answer.error != ZError::kOk) return text;
  const std::string version = ", version " + std::to_string(operation.answer.version);
  switch (operation.call) {
    case Call::kGet: return text + version + ", data " + std::to_string(operation.answer.value);
    case Call::kSet:
    case Call::kExists: return text + version;
    case Call::kList: return text + ", " + ChildrenText(operation.answer.children);
    default: return text;
  }
}

}  // namespace

bool IsRead(Call call) { return call == Call::kGet || call == Call::kExists || call == Call::kList; }

// --- The model

size_t ZnodeModel::Hash(const State& state) {
  size_t hash = static_cast<size_t>(state.version) * 2 + (state.exists ? 1 : 0);
  hash = hash * 0x9E3779B97F4A7C15 + static_cast<size_t>(state.value);
  return hash * 0x9E3779B97F4A7C15 + state.children;
}

Operation::Answer ZnodeModel::Answer(State* state, const Operation& operation) {
  Operation::Answer answer;
  const uint64_t child = ChildBit(operation);
  const auto fail = [&](ZError error) {
    answer.error = error;
    return answer;
  };
  if (operation.call == Call::kCreate) {
    if (state->exists) return fail(ZError::kNodeExists);
    *state = {.exists = true, .version = 0, .value = operation.value, .children = 0};
    return answer;
  }
  if (!state->exists) return fail(ZError::kNoNode);
  switch (operation.call) {
    case Call::kDelete:
      if (!IsExpected(operation.version, state->version)) return fail(ZError::kBadVersion);
      if (state->children != 0) return fail(ZError::kNotEmpty);
      *state = {};
      break;
    case Call::kSet:
      if (!IsExpected(operation.version, state->version)) return fail(ZError::kBadVersion);
      state->value = operation.value;
      answer.version = ++state->version;
      break;
    case Call::kAddChild:
      if ((state->children & child) != 0) return fail(ZError::kNodeExists);
      state->children |= child;
      break;
    case Call::kRemoveChild:
      if ((state->children & child) == 0) return fail(ZError::kNoNode);
      state->children &= ~child;
      break;
    case Call::kGet: answer.value = state->value; [[fallthrough]];
    case Call::kExists: answer.version = state->version; break;
    case Call::kList: answer.children = state->children; break;
    case Call::kCreate: break;
  }
  return answer;
}

std::optional<ZnodeModel::State> ZnodeModel::Apply(const State& state, const Operation& operation) {
  State next = state;
  Operation::Answer answer = Answer(&next, operation);
  // Which entry of the log it was is another question (zxid_order.h).
  answer.zxid = operation.answer.zxid;
  answer.mzxid = operation.answer.mzxid;
  if (operation.end != kNever && answer != operation.answer) return std::nullopt;
  return next;
}

std::map<std::string, std::vector<Operation>> SplitByZnode(std::span<const Operation> history) {
  std::map<std::string, std::vector<Operation>> parts;
  for (const Operation& operation : history) {
    if (!operation.plain) parts[operation.znode].push_back(operation);
  }
  return parts;
}

// --- Text

// session begin end call plain znode value version error version value children zxid mzxid
std::string ToLine(const Operation& operation) {
  std::ostringstream line;
  line << operation.session << ' ' << operation.begin << ' ' << (operation.end == kNever ? -1 : operation.end) << ' '
       << kCallNames[static_cast<size_t>(operation.call)] << ' ' << operation.plain << ' ' << operation.znode << ' '
       << operation.value << ' ' << operation.version;
  if (operation.end != kNever) {
    const Operation::Answer& answer = operation.answer;
    line << ' ' << static_cast<int32_t>(answer.error) << ' ' << answer.version << ' ' << answer.value << ' ' << answer.children
         << ' ' << answer.zxid << ' ' << answer.mzxid;
  }
  return line.str();
}

Result<std::vector<Operation>> ParseHistory(std::string_view text) {
  std::vector<Operation> history;
  std::istringstream lines{std::string(text)};
  std::string line;
  for (int number = 1; std::getline(lines, line); ++number) {
    if (line.empty() || line.front() == '#') continue;
    std::istringstream fields(line);
    Operation operation;
    std::string call;
    fields >> operation.session >> operation.begin >> operation.end >> call >> operation.plain >> operation.znode >>
        operation.value >> operation.version;
    const auto* const found = std::find(kCallNames.begin(), kCallNames.end(), call);
    if (found != kCallNames.end()) operation.call = static_cast<Call>(std::distance(kCallNames.begin(), found));
    if (operation.end == -1) {
      operation.end = kNever;
    } else {
      int32_t error = 0;
      Operation::Answer& answer = operation.answer;
      fields >> error >> answer.version >> answer.value >> answer.children >> answer.zxid >> answer.mzxid;
      answer.error = static_cast<ZError>(error);
    }
    if (!fields || found == kCallNames.end()) {
      return InvalidArgument("line " + std::to_string(number) + " of the history is no operation: " + line);
    }
    history.push_back(std::move(operation));
  }
  return history;
}

std::string Describe(const Operation& operation) {
  std::string text = "session " + std::to_string(operation.session) + ", " + Millis(operation.begin);
  if (operation.end != kNever) text += " to " + Millis(operation.end);
  text += ": " + std::string(operation.plain ? "plain " : "") + std::string(kCallNames[static_cast<size_t>(operation.call)]) +
          " " + operation.znode;
  if (operation.call == Call::kAddChild || operation.call == Call::kRemoveChild) text += "/" + std::to_string(operation.value);
  if (operation.call == Call::kCreate || operation.call == Call::kSet) text += " with data " + std::to_string(operation.value);
  if (operation.version != -1) text += " if version " + std::to_string(operation.version);
  return text + ": " + AnswerText(operation);
}

std::string Describe(const ZnodeModel::State& state) {
  if (!state.exists) return "it does not exist";
  return "version " + std::to_string(state.version) + ", data " + std::to_string(state.value) + ", " +
         ChildrenText(state.children);
}

}  // namespace tusk::linearizability
