#include "tests/faults/linearizability/zxid_order.h"

#include <algorithm>
#include <set>

namespace tusk::linearizability {
namespace {

using Found = std::optional<std::string>;
using Operations = std::vector<const Operation*>;

Found Explain(std::string_view rule, const Operation& first, const Operation& second) {
  const auto line = [](const Operation& operation) {
    return "\n  " + Describe(operation) + ", zxid " + std::to_string(operation.answer.zxid);
  };
  return std::string(rule) + ":" + line(first) + line(second) + "\n";
}

Found FindOldAnswer(const Operations& by_begin) {
  Operations by_end = by_begin;
  std::sort(by_end.begin(), by_end.end(), [](const Operation* a, const Operation* b) { return a->end < b->end; });
  const Operation* newest = nullptr;
  auto ended = by_end.begin();
  for (const Operation* const operation : by_begin) {
    for (; (*ended)->end < operation->begin; ++ended) {
      if (newest == nullptr || (*ended)->answer.zxid > newest->answer.zxid) newest = *ended;
    }
    if (newest == nullptr || operation->plain) continue;
    const int64_t least = newest->answer.zxid + (IsRead(operation->call) ? 0 : 1);
    if (operation->answer.zxid < least)
      return Explain("the second began after the first had ended, but claims to be older", *newest, *operation);
  }
  return std::nullopt;
}

Found FindSessionGoingBack(const Operations& by_begin) {
  std::map<int64_t, const Operation*> last;
  for (const Operation* const operation : by_begin) {
    const Operation*& before = last[operation->session];
    if (before != nullptr && operation->answer.zxid < before->answer.zxid)
      return Explain("a session saw the past again", *before, *operation);
    before = operation;
  }
  return std::nullopt;
}

// The changes of one znode's data by zxid, and which of them nobody knows.
struct Changes {
  std::map<int64_t, const Operation*> known;
  std::set<int64_t> unanswered_values;
  bool unanswered_delete = false;
};

bool ChangesData(Call call) { return call == Call::kCreate || call == Call::kDelete || call == Call::kSet; }

Found FindWrongRead(const Operation& read, const Changes& changes) {
  auto after = changes.known.upper_bound(read.answer.zxid);
  const Operation* const newest = after == changes.known.begin() ? nullptr : std::prev(after)->second;
  if (read.answer.error != ZError::kOk) {
    if (newest == nullptr || newest->call == Call::kDelete || changes.unanswered_delete) return std::nullopt;
    return Explain("a read misses a znode that was there at its zxid", *newest, read);
  }
  if (newest != nullptr && newest->answer.zxid > read.answer.mzxid)
    return Explain("a read misses a change below its zxid", *newest, read);
  const auto shown = changes.known.find(read.answer.mzxid);
  if (shown == changes.known.end()) {
    if (read.call != Call::kGet || changes.unanswered_values.contains(read.answer.value)) return std::nullopt;
    return "a read shows data that nobody wrote at that zxid:\n  " + Describe(read) + ", changed at zxid " +
           std::to_string(read.answer.mzxid) + "\n";
  }
  const Operation& change = *shown->second;
  const bool fits = change.call != Call::kDelete && change.answer.version == read.answer.version &&
                    (read.call != Call::kGet || change.value == read.answer.value);
  return fits ? std::nullopt : Explain("a read shows something else than the change it names", change, read);
}

Found FindWrongRead(std::span<const Operation> history) {
  std::map<std::string_view, Changes> znodes;
  std::map<int64_t, const Operation*> entries;
  for (const Operation& operation : history) {
    if (IsRead(operation.call)) continue;
    if (operation.end != kNever) {
      const auto [other, first] = entries.emplace(operation.answer.zxid, &operation);
      if (!first) return Explain("two changes claim the same entry of the log", *other->second, operation);
    }
    if (!ChangesData(operation.call)) continue;
    Changes& changes = znodes[operation.znode];
    if (operation.end == kNever) {
      if (operation.call == Call::kDelete) {
        changes.unanswered_delete = true;
      } else {
        changes.unanswered_values.insert(operation.value);
      }
    } else if (operation.answer.error == ZError::kOk) {
      changes.known.emplace(operation.answer.zxid, &operation);
    }
  }
  for (const Operation& operation : history) {
    if ((operation.call != Call::kGet && operation.call != Call::kExists) || operation.end == kNever) continue;
    if (Found wrong = FindWrongRead(operation, znodes[operation.znode])) return wrong;
  }
  return std::nullopt;
}

}  // namespace

Found FindDisorder(std::span<const Operation> history) {
  Operations by_begin;
  for (const Operation& operation : history) {
    if (operation.end != kNever) by_begin.push_back(&operation);
  }
  std::sort(by_begin.begin(), by_begin.end(), [](const Operation* a, const Operation* b) { return a->begin < b->begin; });
  if (Found old = FindOldAnswer(by_begin)) return old;
  if (Found back = FindSessionGoingBack(by_begin)) return back;
  return FindWrongRead(history);
}

}  // namespace tusk::linearizability
