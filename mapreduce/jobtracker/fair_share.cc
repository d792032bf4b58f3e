#include "mapreduce/jobtracker/fair_share.h"

#include <glog/logging.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr double kMinWeight = 1e-6, kMaxWeight = 1e6;
constexpr size_t kMaxQueues = 1000;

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
      (name == "weight" && ParseNumber(value, &queue->weight) && queue->weight >= kMinWeight && queue->weight <= kMaxWeight) ||
      (name == "min" && ParseNumber(value, &queue->min_slots)) ||
      (name == "max" && ParseNumber(value, &queue->max_slots) && queue->max_slots > 0);
  if (known) return OkStatus();
  return InvalidArgument("\"" + std::string(rule) + "\" is no rule for the queue " + queue->name +
                         "; write weight=NUMBER (above 0, up to a million), min=SLOTS or max=SLOTS (at least 1), for example "
                         "prod:weight=3,min=4,max=20");
}

}  // namespace

Result<std::vector<Queue>> ParseQueues(std::string_view text) {
  std::vector<Queue> queues;
  for (const std::string_view part : PartsOf(text, ';')) {
    if (part.empty()) continue;
    if (queues.size() == kMaxQueues) return InvalidArgument("at most " + std::to_string(kMaxQueues) + " queues are possible");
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

std::vector<double> DivideByWeight(double total, std::span<const ShareBounds> bounds) {
  // The sum of the shares grows with the level, which is a share divided by its weight. Its slope changes at each bound.
  std::vector<std::pair<double, double>> slope_changes;
  double least = 0;
  for (const ShareBounds& one : bounds) {
    CHECK_LE(one.least, one.most);
    least += one.least;
    slope_changes.emplace_back(one.least / one.weight, one.weight);
    slope_changes.emplace_back(one.most / one.weight, -one.weight);
  }
  std::ranges::sort(slope_changes);
  double level = 0, sum = least, slope = 0;
  for (const auto& [next, change] : slope_changes) {
    if (sum >= total) break;
    const double rise = slope * (next - level);
    level = sum + rise > total ? level + (total - sum) / slope : next;
    sum += rise;
    slope += change;
  }
  std::vector<double> shares;
  shares.reserve(bounds.size());
  for (const ShareBounds& one : bounds) {
    shares.push_back(least > total ? one.least * total / least : std::clamp(level * one.weight, one.least, one.most));
  }
  return shares;
}

}  // namespace tusk::mr::jobtracker
