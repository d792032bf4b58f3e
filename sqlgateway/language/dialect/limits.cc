#include "sqlgateway/language/dialect/limits.h"

#include <pthread.h>

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::dialect {
namespace {

// A subquery takes 8 KiB of stack in the parser and the protobuf reader, an operator 3 KiB (measured). Every thread of ours has 256 KiB to spare.
constexpr size_t kDepthHere = 30, kLargeStack = size_t{256} << 20;

// Words that put what follows, or what came before, one level deeper.
constexpr auto kChainWords = std::to_array<std::string_view>({"not", "is", "isnull", "notnull", "in", "like", "ilike", "similar",
                                                              "between", "collate", "at", "operator", "escape", "overlaps"});
// Chains that a comma, AND or OR does not end.
constexpr auto kLongChainWords = std::to_array<std::string_view>({"union", "intersect", "except", "join"});

struct NestingLevel {
  bool is_case = false;
  size_t chain = 0, long_chain = 0;
};

template <size_t N>
bool IsOneOf(const Scanner& scanner, const Token& token, const std::array<std::string_view, N>& words) {
  for (const std::string_view word : words) {
    if (scanner.Is(token, word)) return true;
  }
  return false;
}

}  // namespace

Result<size_t> DepthOf(std::string_view text) {
  const auto refuse = [](std::string message) { return ToStatus({std::string(sqlstate::kTooComplex), std::move(message)}); };
  if (text.size() > kMaxBytes) return refuse("the statement has more than 256 MiB; load data with COPY");
  Scanner scanner(text);
  std::vector<NestingLevel> levels(1);
  size_t chains = 0, tokens = 0, depth = 0;  // chains: of all levels that are open
  const auto cut = [&](size_t NestingLevel::*chain) {
    chains -= levels.back().*chain;
    levels.back().*chain = 0;
  };
  const auto close = [&] {
    cut(&NestingLevel::chain);
    cut(&NestingLevel::long_chain);
    if (levels.size() > 1) levels.pop_back();
  };
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    if (++tokens > kMaxTokens) {
      return refuse("the statement has more than " + std::to_string(kMaxTokens) +
                    " words; load rows with COPY, or send several statements");
    }
    const char first = text[token.begin];
    if (token.kind == Token::Kind::kOther && (first == '(' || first == '[')) {
      levels.emplace_back();
    } else if (token.kind == Token::Kind::kOther && (first == ')' || first == ']')) {
      while (levels.back().is_case) close();
      close();
    } else if (token.kind == Token::Kind::kOther && first == ';') {
      while (levels.size() > 1) close();
      close();
    } else if (token.kind == Token::Kind::kOther && first == ',') {
      cut(&NestingLevel::chain);
    } else if (token.kind == Token::Kind::kOperator || scanner.TextOf(token) == "::") {
      ++levels.back().chain, ++chains;
    } else if (token.kind == Token::Kind::kWord) {
      if (scanner.Is(token, "case")) {
        levels.push_back({.is_case = true});
      } else if (scanner.Is(token, "end") && levels.back().is_case) {
        close();
      } else if (scanner.Is(token, "and") || scanner.Is(token, "or")) {
        cut(&NestingLevel::chain);
      } else if (IsOneOf(scanner, token, kLongChainWords)) {
        ++levels.back().long_chain, ++chains;
      } else if (IsOneOf(scanner, token, kChainWords)) {
        ++levels.back().chain, ++chains;
      }
    }
    if (levels.size() > kMaxNesting) {
      return refuse("the statement has more than " + std::to_string(kMaxNesting) +
                    " levels of parentheses; use WITH or several statements");
    }
    if (chains > kMaxChain) {
      return refuse("an expression of the statement has more than " + std::to_string(kMaxChain) +
                    " operators; use = ANY (ARRAY[...]), VALUES or several statements");
    }
    depth = std::max(depth, levels.size() + chains);
  }
  return depth;
}

bool RunWithStackFor(size_t depth, const std::function<void()>& work) {
  if (depth <= kDepthHere) {
    work();
    return true;
  }
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, kLargeStack);
  pthread_t thread;
  const auto run = [](void* argument) -> void* {
    (*static_cast<const std::function<void()>*>(argument))();
    return nullptr;
  };
  const int error = pthread_create(&thread, &attributes, run, const_cast<std::function<void()>*>(&work));
  pthread_attr_destroy(&attributes);
  return error == 0 && pthread_join(thread, nullptr) == 0;
}

}  // namespace tusk::sql::dialect
