// A read that seeks must give what its filter makes of the whole row.
#include <gtest/gtest.h>
#include <rocksdb/perf_context.h>

#include <cstdlib>

#include "tablets/model/row_filter.h"
#include "tablets/store/page_reader.h"
#include "tests/unit/tablets/store/tablet_fixture.h"

namespace tusk::tablets {
namespace {

class SeekingRead : public TabletTest {
 protected:
  SeekingRead() {
    admin::Table definition;
    (*definition.mutable_column_families())["f"].mutable_gc_rule()->set_max_num_versions(3);
    (*definition.mutable_column_families())["ff"] = {};
    table_ = std::make_shared<const Table>("id", NewTableRecord("t", definition).value());
  }

  void PutCell(const std::string& row, const std::string& family, const std::string& qualifier, int64_t timestamp) {
    bt::Mutation mutation;
    mutation.mutable_set_cell()->set_family_name(family);
    mutation.mutable_set_cell()->set_column_qualifier(qualifier);
    mutation.mutable_set_cell()->set_timestamp_micros(timestamp);
    mutation.mutable_set_cell()->set_value(random_.OneIn(2) ? "a" : "b");
    ASSERT_EQ(Mutate(row, mutation), OkStatus());
  }

  std::string PageOf(const KeyRange& rows, const bt::RowFilter& filter, bool reversed) {
    wire::ReadRequest request;
    wire::RowPage page;
    rows.CopyTo(request.add_ranges());
    *request.mutable_filter() = filter;
    request.set_reversed(reversed);
    EXPECT_EQ(ReadPage(Database(), *table_, request, 0, &page), OkStatus());
    return page.rows();
  }

  std::string AnyFamily() { return random_.OneIn(2) ? "f" : "ff"; }
  std::string AnyQualifier() { return std::string(random_.Below(3), "\0a\xff"[random_.Below(3)]); }
  int32_t UpTo(uint64_t most) { return static_cast<int32_t>(random_.Below(most + 1)); }

  void FillRange(bt::ColumnRange& range) {
    range.set_family_name(AnyFamily());
    if (random_.OneIn(2)) range.set_start_qualifier_closed(AnyQualifier());
    if (random_.OneIn(4)) range.set_start_qualifier_open(AnyQualifier());
    if (random_.OneIn(2)) range.set_end_qualifier_closed(AnyQualifier());
    if (random_.OneIn(4)) range.set_end_qualifier_open(AnyQualifier());
  }

  void Fill(bt::RowFilter* filter, int depth) {
    switch (depth == 0 ? 12 : random_.Below(depth > 2 ? 12 : 16)) {
      case 0: return filter->set_family_name_regex_filter(random_.OneIn(3) ? "f+" : AnyFamily());
      case 1: return filter->set_column_qualifier_regex_filter(random_.OneIn(2) ? "a" : "a*");
      case 2: return FillRange(*filter->mutable_column_range_filter());
      case 3:
        filter->mutable_timestamp_range_filter()->set_start_timestamp_micros(int64_t{1000} * UpTo(5));
        return filter->mutable_timestamp_range_filter()->set_end_timestamp_micros(int64_t{5000} * UpTo(4));
      case 4: return filter->set_cells_per_column_limit_filter(1 + UpTo(3));
      case 5: return filter->set_cells_per_row_limit_filter(1 + UpTo(20));
      case 6: return filter->set_cells_per_row_offset_filter(UpTo(6));
      case 7: return filter->set_strip_value_transformer(true);
      case 8: return filter->set_value_regex_filter("a");
      case 9: return filter->set_row_key_regex_filter("[01]");
      case 10: return random_.OneIn(3) ? filter->set_block_all_filter(true) : filter->set_pass_all_filter(true);
      case 11: return random_.OneIn(2) ? filter->set_sink(true) : filter->set_apply_label_transformer("x");
      case 12:
        for (int i = UpTo(4); i >= 0; --i) Fill(filter->mutable_chain()->add_filters(), depth + 1);
        return;
      case 13:
        Fill(filter->mutable_condition()->mutable_predicate_filter(), depth + 1);
        return Fill(filter->mutable_condition()->mutable_true_filter(), depth + 1);
      default:
        for (int i = UpTo(2); i >= 0; --i) Fill(filter->mutable_interleave()->add_filters(), depth + 1);
    }
  }

  const char* const given_seed_ = std::getenv("TUSK_TEST_SEED");
  const uint64_t seed_ = given_seed_ != nullptr ? std::stoull(given_seed_) : 1;
  Random random_{seed_};
};

TEST_F(SeekingRead, EqualsTheFilterOnWholeRows) {
  SCOPED_TRACE("TUSK_TEST_SEED=" + std::to_string(seed_));
  for (int i = 0; i < 500; ++i) {
    PutCell(std::to_string(UpTo(2)), AnyFamily(), AnyQualifier(), int64_t{1000} * UpTo(20));
    if (random_.OneIn(200)) CHECK(tablet_->Flush().ok());
  }
  for (int i = 0; i < 10'000; ++i) {
    bt::RowFilter message;
    Fill(&message, 0);
    Result<RowFilter> filter = RowFilter::Compile(message, *table_, 1);
    if (!filter.ok()) continue;
    const KeyRange rows = random_.OneIn(4) ? KeyRange() : KeyRange::Row(std::to_string(UpTo(2)));
    const bool reversed = random_.OneIn(2);
    ByteWriter expected;
    const auto add = [&](RowView row) {
      Status applied = filter->Apply(&row);
      if (!row.cells.empty()) EncodeRow(row, &expected);
      return applied;
    };
    ASSERT_EQ(ForEachRow(PageOf(rows, {}, reversed), add), OkStatus());
    ASSERT_TRUE(PageOf(rows, message, reversed) == expected.view()) << message.ShortDebugString();
  }
}

TEST_F(SeekingRead, OneCellOfAWideRowTakesFewSteps) {
  for (int64_t i = 0; i < 1000; ++i) {
    PutCell("r", "ff", std::to_string(i), 0);
    PutCell("r", "ff", "500", i * 1000);
  }
  bt::RowFilter filter;
  filter.mutable_chain()->add_filters()->mutable_timestamp_range_filter()->set_end_timestamp_micros(400'000);
  filter.mutable_chain()->add_filters()->set_cells_per_column_limit_filter(1);
  filter.mutable_chain()->add_filters()->set_column_qualifier_regex_filter("500");
  rocksdb::get_perf_context()->Reset();
  EXPECT_NE(PageOf(KeyRange::Row("r"), filter, false), "");
  EXPECT_GT(rocksdb::get_perf_context()->next_on_memtable_count, 0U);
  EXPECT_LT(rocksdb::get_perf_context()->next_on_memtable_count, 50U);
}

}  // namespace
}  // namespace tusk::tablets
