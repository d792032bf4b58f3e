#include "mapreduce/history/record_json.h"

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <charconv>
#include <cmath>

#include "common/base/json_writer.h"
#include "common/base/try.h"

namespace tusk::mr::history {
namespace {

namespace json = boost::json;

constexpr std::string_view kFormat = "tusk-job-history";
constexpr int64_t kVersion = 1;
constexpr std::array<std::string_view, 4> kOutcomes{"RUNNING", "SUCCEEDED", "FAILED", "KILLED"};
constexpr std::array<std::string_view, 4> kLocalities{"", "node", "rack", "remote"};
constexpr std::array<std::string_view, 2> kKinds{"map", "reduce"};

std::string_view Cut(const std::string& message) {
  if (message.size() <= kMaxMessageBytes) return message;
  size_t end = kMaxMessageBytes;
  while (end > 0 && (static_cast<unsigned char>(message[end]) & 0xc0) == 0x80) --end;  // not within a character
  return std::string_view(message).substr(0, end);
}

// As text: programs that read JSON's numbers as doubles would round it. Empty: 0, not known.
std::string Hex(uint64_t digest) {
  std::array<char, 16> digits;
  return digest == 0 ? ""
                     : std::string(digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), digest, 16).ptr);
}

void AddCounters(const Counters& counters, JsonWriter& json) {
  if (counters.empty()) return;
  json.Object("counters", [&] {
    for (const auto& [name, value] : counters) json.Add(name, value);
  });
}

void ToJson(const AttemptRecord& attempt, JsonWriter& json) {
  json.Object([&] {
    json.Add("number", attempt.number);
    json.AddUnlessEmpty("outcome", OutcomeName(attempt.outcome), "tracker", attempt.tracker, "host", attempt.host);
    json.AddUnlessEmpty("http_port", attempt.http_port, "started_ms", attempt.started_ms, "finished_ms", attempt.finished_ms);
    json.AddUnlessEmpty("percent", std::lround(100 * std::max(attempt.progress, 0.0F)));
    json.AddUnlessEmpty("locality", LocalityName(attempt.locality), "message", Cut(attempt.message));
    json.AddUnlessEmpty("digest", Hex(attempt.digest));
  });
}

// What is empty or 0 is left out.
void AddSummary(const JobSummary& job, JsonWriter& json) {
  json.AddUnlessEmpty("format", kFormat, "version", kVersion, "id", job.id, "name", job.name, "user", job.user);
  json.AddUnlessEmpty("queue", job.queue, "priority", job.priority, "outcome", OutcomeName(job.outcome));
  json.AddUnlessEmpty("failure", Cut(job.failure), "output", job.output, "submitted_ms", job.submitted_ms);
  json.AddUnlessEmpty("finished_ms", job.finished_ms, "maps", job.maps, "maps_done", job.maps_done, "reduces", job.reduces);
  json.AddUnlessEmpty("reduces_done", job.reduces_done, "failed_attempts", job.failed_attempts);
  json.AddUnlessEmpty("killed_attempts", job.killed_attempts, "trackers", job.trackers, "map_slots", job.map_slots);
  json.AddUnlessEmpty("reduce_slots", job.reduce_slots, "waiting", Cut(job.waiting));
  if (!job.arguments.empty()) {
    json.Array("arguments", job.arguments, [&](const auto& argument) {
      json.Array([&] {
        json.Value(argument.first);
        json.Value(argument.second);
      });
    });
  }
  AddCounters(job.counters, json);
}

void ToJson(const TaskRecord& task, JsonWriter& json) {
  json.Object([&] {
    json.Add("task", kKinds[static_cast<size_t>(task.kind)], "index", task.index);
    json.AddUnlessEmpty("path", task.path, "offset", task.offset, "length", task.length);
    AddCounters(task.counters, json);
    json.Array("attempts", task.attempts, [&](const AttemptRecord& attempt) { ToJson(attempt, json); });
  });
}

// Reads the fields of one object; the first that has the wrong type is remembered.
class Reader {
 public:
  explicit Reader(const json::object& object) : object_(object) {}

  std::string Text(std::string_view name) {
    const json::value* value = object_.if_contains(name);
    if (value == nullptr) return {};
    if (!value->is_string()) return Wrong(name, "a text"), std::string();
    return std::string(value->get_string());
  }
  template <class Number>
  Number Count(std::string_view name) {
    const json::value* value = object_.if_contains(name);
    if (value == nullptr) return 0;
    boost::system::error_code error;
    const Number number = value->to_number<Number>(error);
    const bool whole = value->is_int64() || value->is_uint64();
    if (error || !whole) return Wrong(name, "a whole number of its range"), Number{0};
    return number;
  }
  Counters Counts(std::string_view name) {
    Counters counters;
    for (const auto& member : Object(name)) {
      if (!member.value().is_int64()) return Wrong(name, "an object of whole numbers"), Counters();
      counters[std::string(member.key())] = member.value().get_int64();
    }
    return counters;
  }
  const json::object& Object(std::string_view name) {
    static const json::object kNone;
    const json::value* value = object_.if_contains(name);
    if (value == nullptr) return kNone;
    if (!value->is_object()) return Wrong(name, "an object"), kNone;
    return value->get_object();
  }
  const json::array& Array(std::string_view name) {
    static const json::array kNone;
    const json::value* value = object_.if_contains(name);
    if (value == nullptr) return kNone;
    if (!value->is_array()) return Wrong(name, "a list"), kNone;
    return value->get_array();
  }
  uint64_t Hex(std::string_view name) {
    const std::string text = Text(name);
    uint64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, 16);
    if (!text.empty() && (error != std::errc() || end != text.data() + text.size()))
      Wrong(name, "a hexadecimal number of 64 bits");
    return value;
  }
  // The enumerator with this name; `names` in the order of their values.
  template <class Enum, size_t kSize>
  Enum Choice(std::string_view name, const std::array<std::string_view, kSize>& names) {
    const std::string text = Text(name);
    const auto found = std::find(names.begin(), names.end(), text);
    if (found == names.end()) return Wrong(name, "one of the known words"), Enum{};
    return static_cast<Enum>(found - names.begin());
  }
  void Wrong(std::string_view name, const std::string& wanted) {
    if (status_.ok()) status_ = Corruption("the field \"" + std::string(name) + "\" of a job's history is not " + wanted);
  }
  const Status& status() const { return status_; }

 private:
  const json::object& object_;
  Status status_;
};

Result<AttemptRecord> ParseAttempt(const json::value& value) {
  if (!value.is_object()) return Corruption("an attempt in a job's history is not an object");
  Reader reader(value.get_object());
  AttemptRecord attempt;
  attempt.number = reader.Count<uint32_t>("number");
  attempt.outcome = reader.Choice<Outcome>("outcome", kOutcomes);
  attempt.tracker = reader.Text("tracker");
  attempt.host = reader.Text("host");
  attempt.http_port = reader.Count<uint16_t>("http_port");
  attempt.started_ms = reader.Count<int64_t>("started_ms");
  attempt.finished_ms = reader.Count<int64_t>("finished_ms");
  attempt.progress = static_cast<float>(std::min<uint32_t>(reader.Count<uint32_t>("percent"), 100)) / 100;
  attempt.locality = reader.Choice<Locality>("locality", kLocalities);
  attempt.message = reader.Text("message");
  attempt.digest = reader.Hex("digest");
  if (!reader.status().ok()) return reader.status();
  return attempt;
}

Result<json::value> ParseObject(std::string_view line) {
  json::parse_options options;
  options.max_depth = 8;
  boost::system::error_code error;
  json::value value = json::parse({line.data(), line.size()}, error, {}, options);
  if (error) return Corruption("a line of a job's history is not JSON: " + error.message());
  if (!value.is_object()) return Corruption("a line of a job's history is not a JSON object");
  return value;
}

}  // namespace

std::string TooManyTasksText(const JobSummary& job) {
  return job.id + " has more than " + std::to_string(kMaxShownTasks) +
         " tasks, too many for the JobTracker to show; `tusk job status " + job.id +
         "` lists its attempts, and `tusk job history " + job.id + "` describes it after its end";
}

std::string JobLine(const JobSummary& job) {
  return JsonObject([&](JsonWriter& json) { AddSummary(job, json); }) + "\n";
}

std::string TaskLine(const TaskRecord& task) {
  std::string text;
  JsonWriter json(&text);
  ToJson(task, json);
  text.push_back('\n');
  return text;
}

Result<JobSummary> ParseJobLine(std::string_view line) {
  TUSK_ASSIGN(const json::value value, ParseObject(line));
  Reader reader(value.get_object());
  if (reader.Text("format") != kFormat) return Corruption("this is not a job's history: its first line names no such format");
  if (const int64_t version = reader.Count<int64_t>("version"); version != kVersion) {
    return Status(Code::kUnimplemented,
                  "a job's history of version " + std::to_string(version) + " was written by a newer program; use that one");
  }
  JobSummary job;
  job.id = reader.Text("id");
  job.name = reader.Text("name");
  job.user = reader.Text("user");
  job.queue = reader.Text("queue");
  job.priority = reader.Text("priority");
  job.outcome = reader.Choice<Outcome>("outcome", kOutcomes);
  job.failure = reader.Text("failure");
  job.waiting = reader.Text("waiting");
  job.output = reader.Text("output");
  job.submitted_ms = reader.Count<int64_t>("submitted_ms");
  job.finished_ms = reader.Count<int64_t>("finished_ms");
  job.maps = reader.Count<uint32_t>("maps");
  job.maps_done = reader.Count<uint32_t>("maps_done");
  job.reduces = reader.Count<uint32_t>("reduces");
  job.reduces_done = reader.Count<uint32_t>("reduces_done");
  job.failed_attempts = reader.Count<uint32_t>("failed_attempts");
  job.killed_attempts = reader.Count<uint32_t>("killed_attempts");
  job.trackers = reader.Count<uint32_t>("trackers");
  job.map_slots = reader.Count<uint32_t>("map_slots");
  job.reduce_slots = reader.Count<uint32_t>("reduce_slots");
  for (const json::value& pair : reader.Array("arguments")) {
    const bool two =
        pair.is_array() && pair.get_array().size() == 2 && pair.get_array()[0].is_string() && pair.get_array()[1].is_string();
    if (!two) return Corruption("an argument in a job's history is not a pair of texts");
    job.arguments.emplace_back(pair.get_array()[0].get_string(), pair.get_array()[1].get_string());
  }
  job.counters = reader.Counts("counters");
  if (!reader.status().ok()) return reader.status();
  if (!IsJobId(job.id)) return Corruption("a job's history names no job");
  return job;
}

Result<TaskRecord> ParseTaskLine(std::string_view line) {
  TUSK_ASSIGN(const json::value value, ParseObject(line));
  Reader reader(value.get_object());
  TaskRecord task;
  task.kind = reader.Choice<TaskKind>("task", kKinds);
  task.index = reader.Count<uint32_t>("index");
  task.path = reader.Text("path");
  task.offset = reader.Count<uint64_t>("offset");
  task.length = reader.Count<uint64_t>("length");
  task.counters = reader.Counts("counters");
  for (const json::value& item : reader.Array("attempts")) {
    TUSK_ASSIGN(AttemptRecord attempt, ParseAttempt(item));
    task.attempts.push_back(std::move(attempt));
  }
  if (!reader.status().ok()) return reader.status();
  return task;
}

std::string RecordText(const JobRecord& record) {
  std::string text = JobLine(record.job);
  for (const TaskRecord& task : record.tasks) text += TaskLine(task);
  return text;
}

Result<JobRecord> ParseRecord(std::string_view text) {
  JobRecord record;
  bool first = true;
  while (!text.empty()) {
    const size_t end = text.find('\n');
    if (end == std::string_view::npos) return Corruption("a job's history ends in the middle of a line");
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(end + 1);
    if (std::exchange(first, false)) {
      TUSK_ASSIGN(record.job, ParseJobLine(line));
      continue;
    }
    if (record.tasks.size() == kMaxTasks) return Corruption("a job's history has more tasks than a job can have");
    TUSK_ASSIGN(TaskRecord task, ParseTaskLine(line));
    record.tasks.push_back(std::move(task));
  }
  if (first) return Corruption("a job's history is empty");
  return record;
}

std::string RecordJson(const JobRecord& record) {
  return JsonObject([&](JsonWriter& json) {
    AddSummary(record.job, json);
    json.Array("tasks", record.tasks, [&](const TaskRecord& task) { ToJson(task, json); });
  });
}

}  // namespace tusk::mr::history
