// How records look as lines: with tabs, as CSV, as JSON. For outputs, and for programs beside the stream.
//
//   counts.To(TextFiles("/counts"));                                        // ann  3
//   counts.To(TextFiles("/counts"), AsCsv{"user", "count"});                // user,count (once in each file), then ann,3
//   counts.To(TextFiles("/counts"), AsJson{"user", "count"});               // {"user":"ann","count":3}
//
// Names are those of the numbers and strings in the record, in order, also of those in its parts: (key, (start, end), value) has four.
// An empty std::optional is nothing in CSV, and null in JSON.
// Thread: pure functions.
#pragma once

#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>

#include "common/base/json_text.h"
#include "mapreduce/records/text_form.h"

namespace tusk::stream {

namespace form_internal {
template <class T>
inline constexpr bool kIsGroup = false;
template <class A, class B>
inline constexpr bool kIsGroup<std::pair<A, B>> = true;
template <class... T>
inline constexpr bool kIsGroup<std::tuple<T...>> = true;

template <class T>
constexpr size_t Fields() {
  if constexpr (mr::codec_internal::HasParts<T>) {
    return Fields<decltype(T::Parts(std::declval<const T&>()))>();
  } else if constexpr (kIsGroup<T>) {
    return []<size_t... i>(std::index_sequence<i...>) {
      return (size_t{0} + ... + Fields<std::remove_cvref_t<std::tuple_element_t<i, T>>>());
    }
    (std::make_index_sequence<std::tuple_size_v<T>>());
  } else {
    return 1;
  }
}

// f(number or string) for each, in order.
template <class T, class F>
void EachField(const T& value, const F& f) {
  if constexpr (mr::codec_internal::HasParts<T>) {
    EachField(T::Parts(value), f);
  } else if constexpr (kIsGroup<T>) {
    std::apply([&](const auto&... part) { (EachField(part, f), ...); }, value);
  } else {
    f(value);
  }
}

template <class T>
void AppendNumber(const T& value, std::string* out) {
  const size_t before = out->size();
  out->resize(before + mr::TextForm<T>::MaxBytes(value));
  out->resize(static_cast<size_t>(mr::TextForm<T>::Put(value, out->data() + before) - out->data()));
}
}  // namespace form_internal

// One line a record, its parts with tabs between.
struct AsText {
  template <class T>
  void operator()(const T& value, std::string* out) const {
    form_internal::AppendNumber(value, out);
    out->push_back('\n');
  }
};

// Comma-separated values, as RFC 4180 has them but with LF; files begin with the names, if there are any.
template <size_t kNames>
struct AsCsv {
  template <std::convertible_to<std::string>... Name>
  explicit AsCsv(const Name&... name) : names{name...} {}
  std::array<std::string, kNames> names;

  template <class T>
  void operator()(const T& value, std::string* out) const {
    static_assert(kNames == 0 || kNames == form_internal::Fields<T>(),
                  "AsCsv has a name for each number and string of the record, or none.");
    size_t number = 0;
    form_internal::EachField(value, [&](const auto& field) {
      if (number++ > 0) out->push_back(',');
      AppendField(field, out);
    });
    out->push_back('\n');
  }
  template <class T>
  std::string Head() const {
    std::string line;
    for (const std::string& name : names) {
      if (!line.empty()) line.push_back(',');
      AppendQuoted(name, &line);
    }
    return kNames == 0 ? line : line + "\n";
  }

 private:
  template <class Field>
  static void AppendField(const Field& field, std::string* out) {
    if constexpr (std::is_convertible_v<const Field&, std::string_view>) {
      AppendQuoted(field, out);
    } else {
      form_internal::AppendNumber(field, out);
    }
  }
  template <class Field>
  static void AppendField(const std::optional<Field>& field, std::string* out) {
    if (field) AppendField(*field, out);
  }
  static void AppendQuoted(std::string_view text, std::string* out) {
    if (text.find_first_of(",\"\r\n") == text.npos) {
      out->append(text);
      return;
    }
    out->push_back('"');
    for (const char c : text) out->append(c == '"' ? 2 : 1, c);
    out->push_back('"');
  }
};
template <class... Name>
AsCsv(const Name&...) -> AsCsv<sizeof...(Name)>;

// An object a line.
template <size_t kNames>
struct AsJson {
  // Not with operator+, which g++ 12 takes for an overlapping copy in users' programs (gcc bug 105329).
  template <std::convertible_to<std::string_view>... Name>
  explicit AsJson(const Name&... name) : keys{std::string(",").append(QuoteJson(name)).append(":")...} {
    keys.front().front() = '{';
  }
  std::array<std::string, kNames> keys;  // with what stands before them

  template <class T>
  void operator()(const T& value, std::string* out) const {
    static_assert(kNames == form_internal::Fields<T>(), "AsJson has a name for each number and string of the record.");
    size_t number = 0;
    form_internal::EachField(value, [&](const auto& field) {
      out->append(keys[number++]);
      AppendField(field, out);
    });
    out->append("}\n");
  }

 private:
  template <class Field>
  static void AppendField(const Field& field, std::string* out) {
    if constexpr (std::is_convertible_v<const Field&, std::string_view>) {
      AppendQuotedJson(field, out);
    } else if constexpr (std::is_same_v<Field, bool>) {
      out->append(field ? "true" : "false");
    } else if constexpr (std::is_floating_point_v<Field>) {
      std::isfinite(field) ? form_internal::AppendNumber(field, out) : static_cast<void>(out->append("null"));
    } else {
      form_internal::AppendNumber(field, out);
    }
  }
  template <class Duration>
  static void AppendField(const std::chrono::sys_time<Duration>& field, std::string* out) {
    out->push_back('"');
    form_internal::AppendNumber(field, out);
    out->push_back('"');
  }
  template <class Field>
  static void AppendField(const std::optional<Field>& field, std::string* out) {
    field ? AppendField(*field, out) : static_cast<void>(out->append("null"));
  }
};
template <class... Name>
AsJson(const Name&...) -> AsJson<sizeof...(Name)>;

}  // namespace tusk::stream
