// A stream for tests: copies the numbers 0 to COUNT - 1 into OUT/ids, and counts them by their remainder of 17 into OUT/counts. With --program it gives them
// to a program that comes along as --file, and writes into OUT/answers what that answers.
#include <cstdlib>
#include <stdexcept>

#include "mapreduce/datastream/main.h"

namespace tusk::stream {
namespace {

void DefineNumbers(Environment& env) {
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
                   {"program", "a command", ""},
                   {"file", "that it needs", ""},
                   {"post", "where numbers go, too", ""},
                   {"token", "for that server", ""},
                   {"ca-file", "that vouches for that server", ""}};
  return tusk::stream::Main(argc, argv, tusk::stream::DefineNumbers, usage);
}
