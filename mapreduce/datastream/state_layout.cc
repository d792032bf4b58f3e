#include "mapreduce/datastream/state_layout.h"

#include <cxxabi.h>

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <memory>

namespace tusk::stream {
namespace {

void ReplaceInTypeName(std::string_view what, std::string_view by, std::string* text) {
  for (size_t at = 0; (at = text->find(what, at)) != text->npos; at += by.size()) text->replace(at, what.size(), by);
}

}  // namespace

std::string TypeName(const std::type_info& type) {
  int status = 0;
  const std::unique_ptr<char, decltype(&std::free)> name(abi::__cxa_demangle(type.name(), nullptr, nullptr, &status), &std::free);
  std::string text = status == 0 ? name.get() : type.name();
  ReplaceInTypeName("std::__cxx11::basic_string<char, std::char_traits<char>, std::allocator<char> >", "std::string", &text);
  ReplaceInTypeName("std::basic_string_view<char, std::char_traits<char> >", "std::string", &text);
  ReplaceInTypeName("tusk::stream::", "", &text);
  ReplaceInTypeName("(anonymous namespace)::", "", &text);
  ReplaceInTypeName(" >", ">", &text);
  return text;
}

void NumberStates(const std::vector<const void*>& addresses, StateLayout* layout) {
  for (size_t i = 0; i < layout->states.size(); ++i) {
    const auto is_before = [&](const void* other) { return std::less<>()(other, addresses[i]); };
    layout->states[i].member = static_cast<uint32_t>(std::ranges::count_if(addresses, is_before));
    layout->states[i].section = static_cast<int64_t>(i);
  }
  layout->next_section = static_cast<int64_t>(layout->states.size());
}

}  // namespace tusk::stream
