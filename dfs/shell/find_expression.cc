#include "dfs/shell/find_expression.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <vector>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/ascii.h"
#include "dfs/protocol/path.h"
#include "dfs/shell/glob.h"

namespace tusk::dfs::shell {

struct FindExpression::Node {
  std::function<bool(const FileStatus& file, const Print& print)> holds;
};

namespace {

using Node = FindExpression::Node;
using NodePtr = std::shared_ptr<const Node>;
using Print = FindExpression::Print;

constexpr int64_t kDayMs = 24 * 3'600'000;
constexpr size_t kMaxWords = 1000;  // bounds how deep it is

template <class Holds>
NodePtr MakeNode(Holds holds) {
  return std::make_shared<const Node>(Node{std::move(holds)});
}
template <class Test>
NodePtr MakeTest(Test test) {
  return MakeNode([test = std::move(test)](const FileStatus& file, const Print&) { return test(file); });
}

// "+N" more than N, "-N" less, "N" just that.
struct NumberRange {
  char sign = ' ';
  int64_t number = 0;
  bool Has(int64_t value) const { return sign == '+' ? value > number : sign == '-' ? value < number : value == number; }
};

Result<NumberRange> ParseNumberRange(const std::string& flag, const std::string& text, bool bytes) {
  NumberRange range;
  std::string_view rest = text;
  if (rest.starts_with('+') || rest.starts_with('-')) {
    range.sign = rest[0];
    rest.remove_prefix(1);
  }
  if (bytes) {
    const auto size = ParseBytes(rest);
    if (size.ok() && *size <= static_cast<uint64_t>(INT64_MAX)) {
      range.number = static_cast<int64_t>(*size);
      return range;
    }
    return InvalidArgument(flag + " " + text + " is no size; write for example +10m (more), -1k (less) or 0 (just that)");
  }
  const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), range.number);
  if (error == std::errc() && end == rest.data() + rest.size() && range.number >= 0 && range.number < 1'000'000) return range;
  return InvalidArgument(flag + " " + text + " is no number of days; write for example +7 (longer ago) or -1 (since a day ago)");
}

struct FindTest {
  std::string_view name;
  Result<NodePtr> (*make)(const std::string& flag, const std::string& value, int64_t now_ms);
};

constexpr std::array<FindTest, 9> kFindTests = {{
    {"-name",
     [](const std::string&, const std::string& value, int64_t) -> Result<NodePtr> {
       return MakeTest([value](const FileStatus& file) { return GlobMatches(value, PathName(file.path)); });
     }},
    {"-iname",
     [](const std::string&, const std::string& value, int64_t) -> Result<NodePtr> {
       return MakeTest([value = text::ToLower(value)](const FileStatus& file) {
         return GlobMatches(value, text::ToLower(PathName(file.path)));
       });
     }},
    {"-path",
     [](const std::string&, const std::string& value, int64_t) -> Result<NodePtr> {
       return MakeTest([value](const FileStatus& file) { return GlobMatches(value, file.path); });
     }},
    {"-type",
     [](const std::string& flag, const std::string& value, int64_t) -> Result<NodePtr> {
       if (value != "f" && value != "d" && value != "l")
         return InvalidArgument(flag + " " + value + " is unknown; write f, d or l");
       return MakeTest([value](const FileStatus& file) {
         return value == (file.is_directory ? "d" : file.symlink.empty() ? "f" : "l");
       });
     }},
    {"-size",
     [](const std::string& flag, const std::string& value, int64_t) -> Result<NodePtr> {
       TUSK_ASSIGN(const NumberRange range, ParseNumberRange(flag, value, true));
       return MakeTest(
           [range](const FileStatus& file) { return !file.is_directory && range.Has(static_cast<int64_t>(file.length)); });
     }},
    {"-mtime",
     [](const std::string& flag, const std::string& value, int64_t now_ms) -> Result<NodePtr> {
       TUSK_ASSIGN(const NumberRange range, ParseNumberRange(flag, value, false));
       return MakeTest([range, now_ms](const FileStatus& file) { return range.Has((now_ms - file.modified_ms) / kDayMs); });
     }},
    {"-user",
     [](const std::string&, const std::string& value, int64_t) -> Result<NodePtr> {
       return MakeTest([value](const FileStatus& file) { return file.owner == value; });
     }},
    {"-group",
     [](const std::string&, const std::string& value, int64_t) -> Result<NodePtr> {
       return MakeTest([value](const FileStatus& file) { return file.group == value; });
     }},
    {"-replication",
     [](const std::string& flag, const std::string& value, int64_t) -> Result<NodePtr> {
       const auto range = ParseNumberRange(flag, value, false);
       if (!range.ok()) return InvalidArgument(flag + " " + value + " is no number of replicas; write for example -3 (fewer)");
       return MakeTest([range = *range](const FileStatus& file) { return !file.is_directory && range.Has(file.replication); });
     }},
}};

class ExpressionParser {
 public:
  ExpressionParser(std::span<const std::string> words, int64_t now_ms) : words_(words), now_ms_(now_ms) {}

  Result<NodePtr> Whole() {
    TUSK_ASSIGN(NodePtr root, Either());
    if (!words_.empty()) return InvalidArgument("`" + words_.front() + "' closes nothing; write a ( before it");
    return root;
  }
  bool prints() const { return prints_; }

 private:
  bool Take(std::initializer_list<std::string_view> any) {
    if (words_.empty() || std::find(any.begin(), any.end(), words_.front()) == any.end()) return false;
    words_ = words_.subspan(1);
    return true;
  }

  Result<NodePtr> Either() {
    TUSK_ASSIGN(NodePtr left, Both());
    while (Take({"-o", "-or"})) {
      TUSK_ASSIGN(NodePtr right, Both());
      left = MakeNode([left, right](const FileStatus& file, const Print& print) {
        return left->holds(file, print) || right->holds(file, print);
      });
    }
    return left;
  }

  Result<NodePtr> Both() {
    TUSK_ASSIGN(NodePtr left, One());
    while (!words_.empty() && words_.front() != "-o" && words_.front() != "-or" && words_.front() != ")") {
      Take({"-a", "-and"});
      TUSK_ASSIGN(NodePtr right, One());
      left = MakeNode([left, right](const FileStatus& file, const Print& print) {
        return left->holds(file, print) && right->holds(file, print);
      });
    }
    return left;
  }

  Result<NodePtr> One() {
    if (words_.empty()) return InvalidArgument("the expression ends too early; write a test as -name PATTERN");
    if (Take({"!", "-not"})) {
      TUSK_ASSIGN(NodePtr inner, One());
      return MakeNode([inner](const FileStatus& file, const Print& print) { return !inner->holds(file, print); });
    }
    if (Take({"("})) {
      TUSK_ASSIGN(NodePtr inner, Either());
      if (!Take({")"})) return InvalidArgument("a ( is not closed; write a ) after its last test");
      return inner;
    }
    if (Take({"-empty"})) {
      return MakeTest([](const FileStatus& file) { return file.is_directory ? file.children == 0 : file.length == 0; });
    }
    using Action = std::pair<std::string_view, char>;
    for (const auto& [name, end] : {Action("-print", '\n'), Action("-print0", '\0')}) {
      if (!Take({name})) continue;
      prints_ = true;
      return MakeNode([end = end](const FileStatus& file, const Print& print) {
        print(file, end);
        return true;
      });
    }
    return WithValue();
  }

  Result<NodePtr> WithValue() {
    const std::string flag = words_.front();
    const auto found =
        std::find_if(kFindTests.begin(), kFindTests.end(), [&](const FindTest& primary) { return primary.name == flag; });
    if (found == kFindTests.end()) return Unknown(flag);
    if (words_.size() < 2) return InvalidArgument(flag + " has no value; write one after it");
    const std::string value = words_[1];
    words_ = words_.subspan(2);
    return found->make(flag, value, now_ms_);
  }

  static Status Unknown(const std::string& word) {
    std::vector<std::string> known{"-empty", "-print", "-print0", "-not", "-and", "-or"};
    for (const FindTest& primary : kFindTests) known.emplace_back(primary.name);
    const auto nearest = Nearest(word, known);
    return InvalidArgument("`" + word + "' is no part of an expression" +
                           (nearest ? "; did you mean \"" + *nearest + "\"? See" : "; see") + " tusk dfs -help find");
  }

  std::span<const std::string> words_;
  const int64_t now_ms_;
  bool prints_ = false;
};

}  // namespace

Result<FindExpression> FindExpression::Parse(std::span<const std::string> words, int64_t now_ms) {
  if (words.empty()) return FindExpression(nullptr, false);
  if (words.size() > kMaxWords) {
    return InvalidArgument("the expression has " + std::to_string(words.size()) + " words; write at most " +
                           std::to_string(kMaxWords));
  }
  ExpressionParser parser(words, now_ms);
  TUSK_ASSIGN(NodePtr root, parser.Whole());
  return FindExpression(std::move(root), parser.prints());
}

void FindExpression::Apply(const FileStatus& file, const Print& print) const {
  const bool holds = root_ == nullptr || root_->holds(file, print);
  if (holds && !prints_) print(file, '\n');
}

}  // namespace tusk::dfs::shell
