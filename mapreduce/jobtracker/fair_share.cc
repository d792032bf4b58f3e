#include "mapreduce/jobtracker/fair_share.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <functional>
#include <queue>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr double kMaxWeight = 1'000'000;

// The parts between separators, trimmed.
std::vector<std::string_view> PartsOf(std::string_view text, char separator) {
  std::vector<std::string_view> parts = text::SplitTerminated(text, separator);
  for (std::string_view& part : parts) part = text::Trim(part);
  return parts;
}

template <class Number>
bool ParseNumber(std::string_view text, Number* out) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *out);
  return error == std::errc() && end == text.data() + text.size();
}

bool IsQueueName(std::string_view name) {
  return !name.empty() && name.size() <= 100 && std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' || c == '.';
  });
}

Status SetRule(std::string_view rule, Queue* queue) {
  const size_t equals = rule.find('=');
  const std::string_view name = text::Trim(rule.substr(0, equals));
  const std::string_view value = equals == std::string_view::npos ? "" : text::Trim(rule.substr(equals + 1));
  const bool known =
      (name == "weight" && ParseNumber(value, &queue->weight) && queue->weight > 0 && queue->weight <= kMaxWeight) ||
      (name == "min" && ParseNumber(value, &queue->min_slots)) ||
      (name == "max" && ParseNumber(value, &queue->max_slots) && queue->max_slots > 0);
  if (known) return OkStatus();
  return InvalidArgument("\"" + std::string(rule) + "\" is no rule for the queue " + queue->name +
                         "; write weight=NUMBER, min=SLOTS or max=SLOTS, for example prod:weight=3,min=4,max=20");
}

struct SlotCup {
  uint32_t given = 0, wanted = 0;
  double weight = 1;

  // What it has when every cup is filled until its slots divided by its weight reach `level`.
  uint32_t At(double level) const {
    return static_cast<uint32_t>(std::clamp(std::ceil(level * weight), static_cast<double>(given), static_cast<double>(wanted)));
  }
};

// Returns a level at which the cups take at most `slots` more, and not many fewer.
double FindLevel(std::span<const SlotCup> cups, uint64_t slots) {
  constexpr int kMaxBisections = 64;
  double low = 0, high = 0;
  for (const SlotCup& cup : cups) high = std::max(high, cup.wanted / cup.weight);
  uint64_t taken_at_low = 0;
  for (int step = 0; step < kMaxBisections && slots - taken_at_low > cups.size(); ++step) {
    const double level = (low + high) / 2;
    uint64_t taken = 0;
    for (const SlotCup& cup : cups) taken += cup.At(level) - cup.given;
    (taken <= slots ? low : high) = level;
    if (taken <= slots) taken_at_low = taken;
  }
  // Slightly less, so that rounding cannot decide between cups that are equal.
  return low * (1 - 1e-9);
}

// Gives slots away as if one by one, each to the first of the cups that have the least for their weight, and returns how many are
// left. Most are given at once, so the time does not grow with the number of slots.
uint32_t FillCups(std::span<SlotCup> cups, uint32_t slots) {
  uint64_t room = 0;
  for (const SlotCup& cup : cups) room += cup.wanted - cup.given;
  if (room <= slots) {
    for (SlotCup& cup : cups) cup.given = cup.wanted;
    return slots - static_cast<uint32_t>(room);
  }
  const double level = FindLevel(cups, slots);
  using Turn = std::pair<double, size_t>;
  std::priority_queue<Turn, std::vector<Turn>, std::greater<>> turns;
  for (size_t i = 0; i < cups.size(); ++i) {
    const uint32_t filled = cups[i].At(level);
    slots -= filled - std::exchange(cups[i].given, filled);
    if (filled < cups[i].wanted) turns.emplace(filled / cups[i].weight, i);
  }
  for (; slots > 0; --slots) {
    const size_t next = turns.top().second;
    turns.pop();
    SlotCup& cup = cups[next];
    if (++cup.given < cup.wanted) turns.emplace(cup.given / cup.weight, next);
  }
  return 0;
}

}  // namespace

Result<std::vector<Queue>> ParseQueues(std::string_view text) {
  std::vector<Queue> queues;
  for (const std::string_view part : PartsOf(text, ';')) {
    if (part.empty()) continue;
    const size_t colon = part.find(':');
    Queue queue;
    queue.name = text::Trim(part.substr(0, colon));
    if (!IsQueueName(queue.name)) {
      return InvalidArgument("\"" + queue.name + "\" is no name for a queue; use letters, digits, '_', '-' and '.'");
    }
    if (FindQueue(queues, queue.name) != nullptr) return InvalidArgument("the queue " + queue.name + " is named twice");
    if (colon != std::string_view::npos) {
      for (const std::string_view rule : PartsOf(part.substr(colon + 1), ',')) TUSK_TRY(SetRule(rule, &queue));
    }
    if (queue.min_slots > queue.max_slots) {
      return InvalidArgument("the queue " + queue.name + " has a minimum of " + std::to_string(queue.min_slots) +
                             " slots above its maximum of " + std::to_string(queue.max_slots));
    }
    queues.push_back(std::move(queue));
  }
  if (FindQueue(queues, kDefaultQueue) == nullptr) queues.insert(queues.begin(), Queue{std::string(kDefaultQueue)});
  return queues;
}

const Queue* FindQueue(std::span<const Queue> queues, std::string_view name) {
  if (name.empty()) name = kDefaultQueue;
  const auto found = std::find_if(queues.begin(), queues.end(), [name](const Queue& queue) { return queue.name == name; });
  return found == queues.end() ? nullptr : &*found;
}

double PriorityWeight(std::string_view priority) {
  if (priority == "VERY_HIGH") return 4;
  if (priority == "HIGH") return 2;
  if (priority == "NORMAL" || priority.empty()) return 1;
  if (priority == "LOW") return 0.5;
  if (priority == "VERY_LOW") return 0.25;
  return 0;
}

std::vector<uint32_t> FairShares(uint32_t slots, std::span<const Queue> queues, std::span<const Claim> claims) {
  std::vector<uint64_t> wanted(queues.size(), 0);
  std::vector<std::vector<SlotCup>> jobs(queues.size());
  for (const Claim& claim : claims) {
    const uint32_t most = claim.running + claim.waiting;
    wanted[claim.queue] += most;
    jobs[claim.queue].push_back({0, most, claim.weight});
  }
  std::vector<SlotCup> minima, totals;
  for (size_t q = 0; q < queues.size(); ++q) {
    const auto most = static_cast<uint32_t>(std::min<uint64_t>(wanted[q], queues[q].max_slots));
    minima.push_back({0, std::min(most, queues[q].min_slots), std::max<double>(queues[q].min_slots, 1)});
    totals.push_back({0, most, queues[q].weight});
  }
  const uint32_t left = FillCups(minima, slots);
  // A queue that has its minimum already gets no more until the others have caught up by weight.
  for (size_t q = 0; q < queues.size(); ++q) totals[q].given = minima[q].given;
  FillCups(totals, left);
  for (size_t q = 0; q < queues.size(); ++q) FillCups(jobs[q], totals[q].given);
  std::vector<uint32_t> shares;
  std::vector<size_t> next(queues.size(), 0);
  for (const Claim& claim : claims) shares.push_back(jobs[claim.queue][next[claim.queue]++].given);
  return shares;
}

std::vector<uint32_t> SharesWithEarlyLast(uint32_t slots, std::span<const Queue> queues, std::span<const Claim> claims) {
  if (std::ranges::none_of(claims, &Claim::is_early)) return FairShares(slots, queues, claims);
  std::vector<Queue> left(queues.begin(), queues.end());
  std::vector<uint32_t> shares(claims.size());
  for (const bool is_early : {false, true}) {
    std::vector<Claim> tier;
    for (const Claim& claim : claims) tier.push_back(claim.is_early == is_early ? claim : Claim{claim.queue});
    const std::vector<uint32_t> given = FairShares(slots, left, tier);
    for (size_t i = 0; i < claims.size(); ++i) {
      Queue& queue = left[claims[i].queue];
      queue.min_slots -= std::min(queue.min_slots, given[i]);
      queue.max_slots -= given[i];
      slots -= given[i];
      shares[i] += given[i];
    }
  }
  return shares;
}

}  // namespace tusk::mr::jobtracker
