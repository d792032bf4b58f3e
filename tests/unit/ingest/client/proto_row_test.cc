#include "ingest/client/proto_row.h"

#include <gtest/gtest.h>

namespace tusk::sql {
namespace {

struct EveryKind {
  bool flag = true;
  int16_t small = -1;
  float real = 1;
  std::optional<double> nothing;
  std::string_view text = "ab";
  std::chrono::sys_days day{std::chrono::days(300)};
  Timestamp time{std::chrono::microseconds(-999'999)};
  template <class Self>
  static auto Parts(Self& self) {
    return Columns("a", self.flag, "b", self.small, "c", self.real, "d", self.nothing, "e", self.text, "f", self.day, "g",
                   self.time);
  }
};

TEST(ProtoRow, HasEachKindAsTheWireFormatSaysAndNothingForNull) {
  using namespace std::string_literals;
  const std::string minus_one = std::string(9, '\xFF') + "\x01";
  std::string bytes;
  AppendProtoRow(EveryKind(), &bytes);
  EXPECT_EQ(bytes,
            "\x08\x01\x10" + minus_one + "\x1D\0\0\x80\x3F\x2A\x02"s + "ab\x30\xAC\x02\x3A\x0E\x08" + minus_one + "\x10\xE8\x07");
}

}  // namespace
}  // namespace tusk::sql
