// A stream for tests: copies the numbers 0 to COUNT - 1 into OUT/ids, and counts them by their remainder of 17 into OUT/counts. With --program it gives them
// to a program that comes along as --file, and writes into OUT/answers what that answers.
// With --windows it does nothing but sum the events of a local file in windows.
#include <cstdlib>
#include <fstream>
#include <stdexcept>

#include "mapreduce/datastream/main.h"

namespace tusk::stream {
namespace {

using KeyedNumber = std::pair<uint64_t, uint64_t>;

struct SumOfNumbers {
  using Accumulator = uint64_t;
  void Add(uint64_t& sum, const KeyedNumber& number) const { sum += number.second; }
  void Merge(uint64_t& sum, const uint64_t& other) const { sum += other; }
};

// The file has the line "SIZE SLIDE OFFSET GAP LATENESS", and then "KEY NUMBER TIME" for each event. The number 0 marks a watermark.
void DefineWindowSums(Environment& env, const std::string& path) {
  using Events = Collection<KeyedNumber>;
  using Ms = std::chrono::milliseconds;
  std::ifstream file(path);
  int64_t size = 0, slide = 0, offset = 0, gap = 0, lateness = 0;
  file >> size >> slide >> offset >> gap >> lateness;
  std::vector<Events::Item> items;
  KeyedNumber event;
  for (Time time = 0; file >> event.first >> event.second >> time;)
    items.push_back(event.second == 0 ? Events::Watermark(time) : Events::Item{event, time});
  if (!file.eof()) throw std::runtime_error("cannot read " + path);
  const auto keyed = env.From(std::make_shared<Events>(std::move(items))).KeyBy([](const KeyedNumber& one) { return one.first; });
  const auto sum = [&](const std::string& name, auto shape) {
    keyed.Window(shape)
        .AllowedLateness(Ms(lateness))
        .Aggregate(SumOfNumbers())
        .To(TextFiles(env.arguments().Get("OUT") + "/" + name), AsCsv<0>());
  };
  sum("tumbling", Tumbling{.size = Ms(size), .offset = Ms(offset)});
  sum("sliding", Sliding{.size = Ms(size), .slide = Ms(slide), .offset = Ms(offset)});
  sum("sessions", Sessions{Ms(gap)});
}

void DefineNumbers(Environment& env) {
  if (const std::string path = env.arguments().Get("windows"); !path.empty()) return DefineWindowSums(env, path);
  GeneratorOptions options;
  options.count = std::stoull(env.arguments().Get("COUNT"));
  options.rate = std::stod(env.arguments().Get("rate"));
  options.splits = static_cast<uint32_t>(std::stoul(env.arguments().Get("splits")));
  const std::string out = env.arguments().Get("OUT");
  const auto numbers = env.From(Generated<uint64_t>([](uint64_t number) { return number; }, options));
  const std::string bad = env.arguments().Get("bad"), crash = env.arguments().Get("crash");
  numbers
      .Map([bad, crash](uint64_t number) {
        if (std::to_string(number) == bad) throw std::runtime_error("I do not like " + bad);
        if (std::to_string(number) == crash) std::abort();
        return number;
      })
      .To(TextFiles(out + "/ids"));
  if (const std::string program = env.arguments().Get("program"); !program.empty())
    numbers.Through(Program{.command = program, .files = {env.arguments().Get("file")}}).To(TextFiles(out + "/answers"));
  HttpOptions http{.ca_file = env.arguments().Get("ca-file")};
  if (const std::string token = env.arguments().Get("token"); !token.empty()) http.headers["Authorization"] = "Bearer " + token;
  if (const std::string url = env.arguments().Get("post"); !url.empty()) numbers.To(HttpPost(url, http));
  numbers.KeyBy([](uint64_t number) { return number % 17; })
      .Window(Tumbling{std::chrono::hours(24 * 365 * 100)})
      .Aggregate(Count())
      .Map([](const auto& count) { return std::pair(count.key, count.value); })
      .To(TextFiles(out + "/counts"));
}

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) {
  auto usage = tusk::stream::StreamUsage("Copies and counts numbers.");
  usage.positionals = {{"COUNT", "how many"}, {"OUT", "folder for ids and counts"}};
  usage.options = {{"rate", "a second; 0: all at once", "0"},
                   {"splits", "of the source", "4"},
                   {"bad", "the program throws over this number", ""},
                   {"crash", "the program dies over this number", ""},
                   {"windows", "a file of events", ""},
                   {"program", "a command", ""},
                   {"file", "that it needs", ""},
                   {"post", "where numbers go, too", ""},
                   {"token", "for that server", ""},
                   {"ca-file", "that vouches for that server", ""}};
  return tusk::stream::Main(argc, argv, tusk::stream::DefineNumbers, usage);
}
