// Fields of JSON, any of which may be missing or of another type: then they are empty.
//
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <boost/json.hpp>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::text {

inline const boost::json::object& ObjectOf(const boost::json::value* value) {
  static const boost::json::object kNone;
  return value != nullptr && value->is_object() ? value->get_object() : kNone;
}
inline const boost::json::array& ListOf(const boost::json::object& of, std::string_view name) {
  static const boost::json::array kNone;
  const auto* value = of.if_contains(name);
  return value != nullptr && value->is_array() ? value->get_array() : kNone;
}
inline std::optional<std::string> OptionalTextOf(const boost::json::object& of, std::string_view name) {
  const auto* value = of.if_contains(name);
  return value != nullptr && value->is_string() ? std::optional(std::string(value->get_string())) : std::nullopt;
}
inline std::string TextOf(const boost::json::object& of, std::string_view name) { return OptionalTextOf(of, name).value_or(""); }
inline std::optional<double> OptionalNumberOf(const boost::json::object& of, std::string_view name) {
  const auto* value = of.if_contains(name);
  boost::system::error_code error;
  return value != nullptr && value->is_number() ? std::optional(value->to_number<double>(error)) : std::nullopt;
}
inline double NumberOf(const boost::json::object& of, std::string_view name) { return OptionalNumberOf(of, name).value_or(0); }
inline int64_t WholeOf(const boost::json::object& of, std::string_view name) {
  const auto* value = of.if_contains(name);
  boost::system::error_code error;
  const int64_t whole = value == nullptr || !value->is_number() ? 0 : value->to_number<int64_t>(error);
  return error ? 0 : whole;
}
inline bool FlagOf(const boost::json::object& of, std::string_view name) {
  const auto* value = of.if_contains(name);
  return value != nullptr && value->is_bool() && value->get_bool();
}
inline uint16_t PortOf(const boost::json::object& of, std::string_view name) {
  return static_cast<uint16_t>(std::clamp<int64_t>(WholeOf(of, name), 0, 65535));
}

// A value that is no object has no fields.
inline std::optional<std::string> OptionalTextOf(const boost::json::value& of, std::string_view name) {
  return OptionalTextOf(ObjectOf(&of), name);
}
inline std::string TextOf(const boost::json::value& of, std::string_view name) { return TextOf(ObjectOf(&of), name); }
inline bool FlagOf(const boost::json::value& of, std::string_view name) { return FlagOf(ObjectOf(&of), name); }

// null where the text is not JSON.
inline boost::json::value ParseJson(std::string_view text) {
  boost::system::error_code error;
  boost::json::value value = boost::json::parse(text, error);
  return error ? boost::json::value() : value;
}

}  // namespace tusk::text
