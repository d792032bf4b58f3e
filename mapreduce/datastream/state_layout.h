// Describes what an operator stores, so that a changed program is refused instead of misreading the state of the old one.
// The progress log keeps the layout of each operator, and checkpoint/match_states.h compares two of them.
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <typeinfo>
#include <utility>
#include <vector>

#include "mapreduce/datastream/member_names.h"
#include "mapreduce/datastream/time.h"
#include "mapreduce/records/codec_types.h"
#include "mapreduce/records/composite_types.h"

namespace tusk::stream {

// One state member of a process function.
struct StateDescriptor {
  // A state without a name is identified by its position among the other unnamed ones.
  std::string name{};
  // For example "MapState<string, int64>". That of an unnamed state may begin with its member's name, as a field does.
  std::string type{};
  // The clock of its time to live: "event time", "processing time", or empty if it never expires.
  std::string expiry{};
  // The position of the member in its struct, which can differ from its position in States.
  uint32_t member = 0;
  // The section of the operator's state that holds its entries. It stays the same when other states come and go.
  int64_t section = 0;
  bool operator==(const StateDescriptor&) const = default;
};

// A type with narrower numbers, which a state had before the program was changed: checkpoint/widening.h.
struct EarlierType {
  static constexpr int64_t kAccumulator = -1;
  // The section of the state, or kAccumulator.
  int64_t section = 0;
  std::string type{};
  // The commits and the snapshots up to this batch have the type.
  uint64_t last_batch = UINT64_MAX;
  bool operator==(const EarlierType&) const = default;
};

struct StateLayout {
  std::string key{};
  // What gives the state its meaning, such as "tumbling windows of 60000 ms". It must not change.
  std::string definition{};
  std::string accumulator{};
  // The allowed lateness may shrink but not grow, because windows that were discarded would open again.
  Time lateness = 0;
  std::vector<StateDescriptor> states{};
  // No state has ever had this section or a higher one.
  int64_t next_section = 0;
  // The oldest come first.
  std::vector<EarlierType> earlier_types{};

  // True for operators without state, and for all operators in the logs of earlier releases.
  bool empty() const { return key.empty() && definition.empty() && accumulator.empty() && states.empty(); }
  bool operator==(const StateLayout&) const = default;
};

// Returns the name of a type as a program writes it. A view and the string that is kept of it have the same name.
std::string TypeName(const std::type_info& type);

template <class T>
std::string StoredType();

namespace layout_internal {

// Returns a label for each of these parts of an object: its member's name. Parts whose names are not known, or that are in the
// same member, are numbered in the order of their addresses.
std::vector<std::string> LabelsOf(const void* object, size_t object_bytes, const std::vector<MemberName>& members,
                                  const std::vector<const void*>& parts);

template <class T, class Parts>
std::vector<std::string> LabelsOfParts(const T& object, const Parts& parts) {
  if constexpr (std::tuple_size_v<Parts> < 2) {
    return {};
  } else {
    const auto addresses = std::apply([](const auto&... part) { return std::vector<const void*>{&part...}; }, parts);
    return LabelsOf(&object, sizeof(T), MemberNames<T>(), addresses);
  }
}

// Makes "(count: int64, total: int64)". There may be no labels.
std::string ListOfFields(const std::vector<std::string>& labels, const std::vector<std::string>& types);

template <class T>
struct Describe {
  static std::string Text() { return TypeName(typeid(T)); }
};
template <class... T>
struct Describe<std::tuple<T...>> {
  static std::string Text(const std::vector<std::string>& labels = {}) {
    return ListOfFields(labels, {StoredType<std::remove_cvref_t<T>>()...});
  }
};
template <class A, class B>
struct Describe<std::pair<A, B>> : Describe<std::tuple<A, B>> {};
template <class T>
struct Describe<std::vector<T>> {
  static std::string Text() { return "[" + StoredType<T>() + "]"; }
};
template <class T>
struct Describe<std::optional<T>> {
  static std::string Text() { return "optional " + StoredType<T>(); }
};
template <class T>
struct Describe<mr::Descending<T>> {
  static std::string Text() { return "descending " + StoredType<T>(); }
};
}  // namespace layout_internal

// Describes the stored form of T, such as "(user: string, count: int64)" for a struct. Names of structs do not appear.
template <class T>
std::string StoredType() {
  if constexpr (std::is_same_v<T, bool>) {
    return "bool";
  } else if constexpr (std::is_same_v<T, char>) {
    return "char";
  } else if constexpr (std::is_enum_v<T>) {
    return StoredType<std::underlying_type_t<T>>();
  } else if constexpr (std::is_arithmetic_v<T>) {
    return std::string(std::is_floating_point_v<T> ? "float"
                       : std::is_signed_v<T>       ? "int"
                                                   : "uint") +
           std::to_string(8 * sizeof(T));
  } else if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, std::string_view>) {
    return "string";
  } else if constexpr (mr::codec_internal::HasParts<T>) {
    using Parts = decltype(T::Parts(std::declval<T&>()));
    // A struct can contain a vector of itself.
    static thread_local bool is_being_described = false;
    if (std::exchange(is_being_described, true)) return "...";
    std::vector<std::string> labels;
    if constexpr (std::is_default_constructible_v<T>) {
      const auto object = std::make_unique<T>();
      labels = layout_internal::LabelsOfParts(*object, T::Parts(*object));
    }
    std::string text = [&labels]<size_t... i>(std::index_sequence<i...>) {
      return layout_internal::Describe<std::tuple<std::tuple_element_t<i, Parts>...>>::Text(labels);
    }
    (std::make_index_sequence<std::tuple_size_v<Parts>>());
    is_being_described = false;
    return text;
  } else if constexpr (mr::codec_internal::kIsSet<T> || mr::codec_internal::kIsMap<T>) {
    // The release 0.2.0 has stored only the name.
    return TypeName(typeid(T)) + "{" + StoredType<typename T::value_type>() + "}";
  } else {
    return layout_internal::Describe<T>::Text();
  }
}

// Numbers the descriptors' sections by their position, and their members by `addresses`, which are those of the states.
void NumberStates(const std::vector<const void*>& addresses, StateLayout* layout);

// Fills the layout's states from a tuple of references to state members.
template <class States>
void DescribeStates(const States& states, StateLayout* layout) {
  std::apply(
      [layout](const auto&... state) {
        layout->states = {state.Describe()...};
        NumberStates({static_cast<const void*>(&state)...}, layout);
      },
      states);
}

// Puts the names of their members before the types of the unnamed states.
void LabelUnnamedStates(const std::vector<std::string>& labels, StateLayout* layout);

}  // namespace tusk::stream
