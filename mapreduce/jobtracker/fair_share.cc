#include "mapreduce/jobtracker/fair_share.h"

#include <algorithm>
#include <charconv>
#include <queue>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr double kMaxWeight = 1'000'000;

// The parts between separators, trimmed.
std::vector<std::string_view> PartsOf(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    const size_t end = std::min(text.find(separator), text.size());
    parts.push_back(text::Trim(text.substr(0, end)));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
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

// Gives slots away one by one; who has the least for its weight comes first.
class Water {
 public:
  void Add(size_t who, uint32_t wanted, double weight) {
    if (wanted > 0) open_.push({0, who, wanted, weight});
  }
  bool empty() const { return open_.empty(); }
  size_t Take() {
    Cup cup = open_.top();
    open_.pop();
    const size_t who = cup.who;
    ++cup.given;
    if (cup.given < cup.wanted) open_.push(cup);
    return who;
  }

 private:
  struct Cup {
    uint32_t given = 0;
    size_t who = 0;
    uint32_t wanted = 0;
    double weight = 1;
    bool operator<(const Cup& other) const {  // the top of the heap is the largest: the one with the least
      const double mine = given / weight, theirs = other.given / other.weight;
      return mine != theirs ? mine > theirs : who > other.who;
    }
  };
  std::priority_queue<Cup> open_;
};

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
  std::vector<Water> jobs(queues.size());
  for (size_t i = 0; i < claims.size(); ++i) {
    const uint32_t most = claims[i].running + claims[i].waiting;
    wanted[claims[i].queue] += most;
    jobs[claims[i].queue].Add(i, most, claims[i].weight);
  }
  Water minima, rest;
  for (size_t q = 0; q < queues.size(); ++q) {
    const auto most = static_cast<uint32_t>(std::min<uint64_t>(wanted[q], queues[q].max_slots));
    const uint32_t least = std::min(most, queues[q].min_slots);
    minima.Add(q, least, std::max<double>(queues[q].min_slots, 1));
    rest.Add(q, most, queues[q].weight);
  }
  std::vector<uint32_t> shares(claims.size(), 0), given(queues.size(), 0);
  uint32_t left = slots;
  for (; left > 0 && !minima.empty(); --left) {
    const size_t queue = minima.Take();
    ++given[queue];
    ++shares[jobs[queue].Take()];
  }
  // From the beginning again, by weight: a queue that has its minimum already gets no more until the others have caught up.
  while (left > 0 && !rest.empty()) {
    const size_t queue = rest.Take();
    if (given[queue] > 0) {
      --given[queue];
      continue;
    }
    ++shares[jobs[queue].Take()];
    --left;
  }
  return shares;
}

}  // namespace tusk::mr::jobtracker
