// A job of tests/system/tablets/test_snapshots.py. It lists the lines of a file and the keys of two sorted tables, each with the number of
// its input.
#include <tuple>

#include "tablets/api/sorted_table_input.h"

using namespace tusk::mr;

struct UnionOfInputs {
  template <uint64_t kNumber>
  struct Keys {
    using Input = tusk::tablets::SortedTableInput;
    void Map(const tusk::tablets::Row& row, Out<std::string_view, uint64_t>& out) { out(row.key, kNumber); }
  };
  struct Lines {
    using Input = KeyValueInput<>;
    void Map(std::string_view key, std::string_view, Out<std::string_view, uint64_t>& out) { out(key, 2); }
  };
  using Mappers = std::tuple<Keys<1>, Lines, Keys<3>>;

  void Reduce(std::string_view key, Values<uint64_t> numbers, Out<std::string_view, uint64_t>& out) {
    for (const uint64_t number : numbers) out(key, number);
  }
};

int main(int argc, char** argv) { return tusk::tablets::Main<UnionOfInputs>(argc, argv); }
