// HBase's filters and scanners over a real tablet: what they seek past, and rows in parts.
#include <gtest/gtest.h>

#include "common/base/try.h"
#include "tablets/hbase/filter_parser.h"
#include "tablets/hbase/rpc/scan_reply.h"
#include "tablets/hbase/scanner.h"
#include "tests/harness/test_seed.h"
#include "tests/unit/tablets/store/tablet_fixture.h"

namespace tusk::tablets::hbase {
namespace {

std::unique_ptr<Filter> FilterOf(const std::string& text) {
  return text.empty() ? nullptr : std::move(ParseFilter(text, false).value().filter);
}

std::string ColumnNumber(int number) { return std::to_string(100'000 + number); }

struct CellText final : CellVisitor {
  Result<CellStep> Visit(std::string_view row, const Cell& cell) override {
    text += EscapeBytes(std::string(row).append("/").append(cell.family).append(":").append(cell.qualifier)) + "@" +
            std::to_string(cell.timestamp / 1000) + "=" + EscapeBytes(cell.value) + " ";
    return CellStep();
  }
  Result<bool> EndRow(std::string_view) override { return true; }

  std::string text;
};

// Counts the cells that the tablet shows a matcher.
struct CellCounter final : CellVisitor {
  explicit CellCounter(CellVisitor& counted) : next(counted) {}
  Result<CellStep> Visit(std::string_view row, const Cell& cell) override {
    ++cells;
    return next.Visit(row, cell);
  }
  Result<bool> EndRow(std::string_view row) override { return next.EndRow(row); }

  CellVisitor& next;
  size_t cells = 0;
};

// What HBase does: it takes no shortcut, shows the filter every row, and asks it about each whole row.
std::string FilterAsHbase(Filter& filter, const RowView& row) {
  filter.BeginRow();
  if (filter.IsDone()) return "";
  const bool is_key_rejected = filter.RejectsKey(row.key);
  std::vector<Cell> kept;
  MadeValues made;
  PendingSkip skip;
  for (const Cell& cell : row.cells) {
    if (skip.Covers(cell) || filter.IsDone()) continue;
    const Verdict verdict = filter.Judge(cell);
    const bool is_old = verdict.includes && !kept.empty() && kept.back().SameColumn(cell);
    skip.Set(cell, is_old ? CellStep{Skip::kColumn} : verdict.step());
    if (verdict.includes && !is_old) filter.Transform(&kept.emplace_back(cell), &made);
  }
  if (is_key_rejected) return "";
  filter.RemoveCells(&kept);
  CellText result;
  if (!kept.empty() && !filter.RejectsRow()) CHECK(VisitRow({row.key, kept}, result).ok());
  return result.text;
}

class WideRows : public TabletTest {
 protected:
  WideRows() {
    admin::Table definition;
    for (const char* family : {"f", "g"})
      (*definition.mutable_column_families())[family].mutable_gc_rule()->set_max_num_versions(2);
    table_ = std::make_shared<const Table>("id", NewTableRecord("t", definition).value());
  }

  void PutCell(const std::string& row, const std::string& family, const std::string& qualifier, int64_t time_ms,
               const std::string& value) {
    bt::Mutation mutation;
    mutation.mutable_set_cell()->set_family_name(family);
    mutation.mutable_set_cell()->set_column_qualifier(qualifier);
    mutation.mutable_set_cell()->set_timestamp_micros(time_ms * 1000);
    mutation.mutable_set_cell()->set_value(value);
    ASSERT_EQ(Mutate(row, mutation), OkStatus());
  }

  void PutColumns(const std::string& row, int count, const std::string& value, int64_t time_ms = 1) {
    wire::TabletRequest request;
    wire::TabletReply reply;
    wire::RowChange& change = *request.mutable_change()->add_changes();
    change.set_row_key(row);
    for (int i = 0; i < count; ++i) {
      bt::Mutation::SetCell& cell = *change.add_mutations()->mutable_set_cell();
      cell.set_family_name("f");
      cell.set_column_qualifier(ColumnNumber(i));
      cell.set_timestamp_micros(time_ms * 1000);
      cell.set_value(value);
    }
    ASSERT_EQ(tablet_->Execute(*table_, request, &reply), OkStatus());
  }

  // Reads the next page of all rows, as a Scan of router.h does.
  Result<wire::RowPage> NextPage(CellVisitor* visitor = nullptr) {
    request_.clear_ranges();
    unread_.CopyTo(request_.add_ranges());
    wire::RowPage page;
    TUSK_TRY(tablet_->Read(*table_, request_, &page, visitor));
    has_ended_ = page.last_row().empty();
    request_.clear_paused();
    if (page.has_paused()) *request_.mutable_paused() = page.paused();
    if (has_ended_) return page;
    if (request_.reversed()) {
      unread_.end = page.has_paused() ? page.last_row() + '\0' : page.last_row();
    } else {
      unread_.start = page.has_paused() ? page.last_row() : page.last_row() + '\0';
    }
    return page;
  }

  void BeginScan(bool reversed = false) {
    request_.Clear();
    request_.set_reversed(reversed);
    unread_ = {};
    has_ended_ = false;
  }

  std::unique_ptr<Scanner> OpenScanner(const std::string& filter, size_t max_cells, uint64_t max_part_cells = UINT64_MAX) {
    BeginScan();
    const auto next_page = [=, this](const PageWish& wish) -> Result<std::optional<wire::RowPage>> {
      if (has_ended_) return std::optional<wire::RowPage>();
      request_.set_part_cells(std::min(wish.part_cells, max_part_cells));
      if (request_.has_paused()) SetStep(wish.step, request_.mutable_paused());
      TUSK_ASSIGN(wire::RowPage page, NextPage());
      page_bytes_ += page.rows().size();
      return std::optional(std::move(page));
    };
    return std::make_unique<Scanner>(next_page, Scanner::Options{{}, FilterOf(filter), max_cells, true});
  }

  static std::string TextOf(const Result<ThriftValue>& results) {
    if (!results.ok()) return results.status().message();
    std::string text;
    for (const ThriftValue& row : results->parts) {
      for (const ThriftValue& column : row.parts[1].parts) {
        const ThriftValue& cell = column.parts[1];
        text += EscapeBytes(row.parts[0].bytes + "/" + column.parts[0].bytes) + "@" + std::to_string(cell.parts[1].number) + "=" +
                EscapeBytes(cell.parts[0].bytes) + " ";
      }
    }
    return text;
  }

  void ExpirePausedRows() {
    clock_.Advance(PausedRows::kMaxPause + std::chrono::seconds(1));
    tablet_->DropExpiredPausedRows();
  }

  wire::ReadRequest request_;
  KeyRange unread_;
  bool has_ended_ = false;
  size_t page_bytes_ = 0;
};

class RandomFilters {
 public:
  explicit RandomFilters(Random& random) : random_(random) {}

  std::string Pick(const std::vector<std::string>& choices) { return choices[random_.Below(choices.size())]; }
  std::string Qualifier() { return Pick({"", "a", "ab", std::string("a\0", 2), "b", "ba", "c", "d", "e", "f", "g", "h", "i"}); }

  std::string Make(int depth) {
    const auto name = [&] { return "'" + Qualifier() + "'"; };
    const auto flag = [&] { return Pick({"true", "false"}); };
    const auto compare = [&](const std::string& operand) {
      return Pick({"<", "<=", "=", "!=", ">=", ">"}) + Pick({", 'binary:", ", 'binaryprefix:"}) + operand + "'";
    };
    switch (random_.Below(depth < 3 ? 30 : 17)) {
      case 0: return "ColumnPrefixFilter(" + name() + ")";
      case 1: return "MultipleColumnPrefixFilter(" + name() + ", " + name() + ", " + name() + ")";
      case 2:
      case 3: return "ColumnRangeFilter(" + name() + ", " + flag() + ", " + name() + ", " + flag() + ")";
      case 4:
      case 5: return "ColumnPaginationFilter(" + Pick({"0", "1", "3", "6"}) + ", " + Pick({"0", "1", "4"}) + ")";
      case 6:
      case 7: return "QualifierFilter(" + compare(Qualifier()) + ")";
      case 8: return "ValueFilter(" + compare("1") + ")";
      case 9: return Pick({"FirstKeyOnlyFilter()", "KeyOnlyFilter(true)", "TimestampsFilter(2)", "FamilyFilter(=, 'binary:g')"});
      case 10: return "ColumnValueFilter('f', " + name() + ", " + compare("1") + ")";
      case 11: return "SingleColumnValueFilter('f', " + name() + ", " + compare("1") + ", " + flag() + ", " + flag() + ")";
      case 12: return "DependentColumnFilter('g', " + name() + ")";
      case 13: return "RowFilter(" + compare("r2") + ")";
      case 14: return "PrefixFilter('r2')";
      case 15: return "InclusiveStopFilter('r2')";
      case 16: return "PageFilter(2)";
      case 17: return "SKIP " + Make(depth + 1);
      case 18: return "WHILE " + Make(depth + 1);
      default: return "(" + Make(depth + 1) + Pick({" AND ", " OR "}) + Make(depth + 1) + ")";
    }
  }

 private:
  Random& random_;
};

TEST_F(WideRows, SeeksAndPartsChangeNoResult) {
  Random random(TestSeed());
  RandomFilters filters(random);
  for (int i = 0; i < 200; ++i) {
    PutCell(filters.Pick({"r1", "r2", "r22", "r3"}), filters.Pick({"f", "g"}), filters.Qualifier(),
            static_cast<int64_t>(1 + random.Below(3)), filters.Pick({"0", "1", "2"}));
  }
  const std::string all_cells = NextPage().value().rows();
  for (int i = 0; i < 5000; ++i) {
    const std::string text = filters.Make(0);
    std::string expected;
    const std::unique_ptr<Filter> plain = FilterOf(text);
    const auto add = [&](const RowView& row) {
      expected += FilterAsHbase(*plain, row);
      return OkStatus();
    };
    ASSERT_EQ(ForEachRow(all_cells, add), OkStatus());

    CellText found;
    Matcher matcher({}, FilterOf(text));
    matcher.SendTo(&found);
    BeginScan();
    ASSERT_EQ(NextPage(&matcher).status(), OkStatus());
    ASSERT_EQ(found.text, expected) << EscapeBytes(text);

    const auto scanner = OpenScanner(text, 1 + random.Below(4), 1 + random.Below(8));
    const std::string first = TextOf(scanner->Next(static_cast<int64_t>(random.Below(4))));
    if (random.OneIn(2)) ExpirePausedRows();
    ASSERT_EQ(first + TextOf(scanner->Next(1000)), expected) << EscapeBytes(text);
  }
}

TEST_F(WideRows, EveryWayToSelectColumnsSeeks) {
  PutColumns("hub", 20'000, "v");
  const std::string range = "ColumnRangeFilter('110000', true, '110010', false)";
  for (const std::string& text : std::vector<std::string>{
           range, range + " AND ColumnPaginationFilter(5, 0)", range + " OR ColumnRangeFilter('119000', true, '119010', false)",
           "(" + range + " OR ColumnPrefixFilter('11500')) AND KeyOnlyFilter()", "ColumnPrefixFilter('11000')",
           "MultipleColumnPrefixFilter('10100', '11900')", "ColumnPaginationFilter(10, 5)", "FirstKeyOnlyFilter()",
           "QualifierFilter(=, 'binary:110000')", "QualifierFilter(=, 'binaryprefix:11000')",
           "QualifierFilter(>=, 'binary:110000') AND QualifierFilter(<, 'binary:110010')",
           "ColumnValueFilter('f', '110000', =, 'binary:v')"}) {
    CellText found;
    Matcher matcher({}, FilterOf(text));
    matcher.SendTo(&found);
    CellCounter counter(matcher);
    BeginScan();
    ASSERT_EQ(NextPage(&counter).status(), OkStatus());
    EXPECT_NE(found.text, "") << text;
    EXPECT_LE(counter.cells, 30) << text;

    page_bytes_ = 0;
    EXPECT_EQ(TextOf(OpenScanner(text, SIZE_MAX)->Next(2)), found.text) << text;
    EXPECT_LE(page_bytes_, 20'000) << text;
  }
}

// The expected cells are those of HBase 2.6.4.
TEST(HbaseMatcher, PaginationCountsTheCellsThatHbaseShowsIt) {
  const auto match = [](std::unique_ptr<Filter> filter, int64_t family_limit) {
    RowView row{"r", {}};
    for (const char* family : {"f", "g"}) {
      for (const char* qualifier : {"a", "b", "c", "d", "e", "f", "g", "h"}) row.cells.push_back({family, qualifier, 0, ""});
    }
    Selection selection;
    selection.family_limit = family_limit;
    Matcher matcher(selection, std::move(filter));
    CellText found;
    matcher.SendTo(&found);
    EXPECT_TRUE(VisitRow(row, matcher).ok());
    return found.text;
  };
  EXPECT_EQ(match(FilterOf("ColumnPaginationFilter(4, 0)"), 2), "r/f:a@0= r/f:b@0= r/g:a@0= r/g:b@0= ");
  Filters members;
  members.push_back(FilterOf("ColumnPaginationFilter(2, 3)"));
  members.push_back(FilterOf("ColumnRangeFilter('e', true, 'h', true)"));
  EXPECT_EQ(match(AllOf(std::move(members), /*takes_later_hints=*/true), INT32_MAX), "r/f:g@0= r/f:h@0= ");
}

TEST_F(WideRows, AListOfColumnsOfAnyLengthIsAllThatIsRead) {
  PutColumns("hub", 20'000, "v");
  Selection selection;
  for (int i = 0; i < 1000; ++i) selection.families["f"].insert(ColumnNumber(20 * i));
  *request_.mutable_columns() = selection.Columns();
  CellText found;
  CellCounter counter(found);
  ASSERT_EQ(NextPage(&counter).status(), OkStatus());
  EXPECT_EQ(counter.cells, 1000);
}

TEST_F(WideRows, ThePartsOfARowShowOneMomentThroughWritesAndCompactions) {
  for (const bool reversed : {false, true}) {
    const int64_t time_ms = reversed ? 10 : 1;
    for (const char* row : {"a", "hub", "z"}) PutColumns(row, row[0] == 'h' ? 100 : 1, "old", time_ms);
    ASSERT_EQ(tablet_->Flush(), OkStatus());
    BeginScan(reversed);
    *request_.mutable_filter() = Selection().VersionFilter(false);
    request_.set_part_cells(10);
    std::map<std::string, int> cells;
    const auto count = [&](const RowView& row) {
      for (const Cell& cell : row.cells) ++cells[std::string(row.key).append("=").append(cell.value)];
      return OkStatus();
    };
    while (!has_ended_) {
      ASSERT_EQ(ForEachRow(NextPage().value().rows(), count), OkStatus());
      // Two newer versions make the old one garbage.
      for (const int later : {1, 2}) PutColumns("hub", 100, "new", time_ms + later);
      CompactAll();
    }
    EXPECT_EQ(cells, (std::map<std::string, int>{{"a=old", 1}, {"hub=old", 100}, {"z=old", 1}}));
  }
}

TEST_F(WideRows, AScannerWhoseRowWasDroppedFailsOnlyIfItsResultsHaveChanged) {
  PutColumns("hub", 6, "v");
  auto scanner = OpenScanner("", 2, 3);
  EXPECT_EQ(TextOf(scanner->Next(1)), "hub/f:100000@1=v hub/f:100001@1=v ");
  PutCell("hub", "f", ColumnNumber(2), 2, "later");
  ExpirePausedRows();
  EXPECT_EQ(TextOf(scanner->Next(1)), "hub/f:100002@2=later hub/f:100003@1=v ");
  PutCell("hub", "f", ColumnNumber(0), 2, "later");
  ExpirePausedRows();
  EXPECT_EQ(scanner->Next(1).status().code(), Code::kFailedPrecondition);
}

TEST_F(WideRows, AVisitorIsNotShownARowAgainThatWasDropped) {
  PutColumns("hub", 6, "v");
  request_.set_part_cells(2);
  ASSERT_TRUE(NextPage().value().has_paused());
  ExpirePausedRows();
  CellText found;
  EXPECT_FALSE(NextPage(&found).value().is_resumed());
  EXPECT_EQ(found.text, "");
}

TEST_F(WideRows, ASlowReadPausesWithinARowForAHeartbeat) {
  for (const int64_t time_ms : {1, 2}) PutColumns("hub", 250, std::string(10'000, 'v'), time_ms);
  PutCell("hub", "g", "last", 1, "wanted");
  for (const char* filter :
       {"ValueFilter(=, 'binary:wanted')", "FamilyFilter(=, 'binary:g') OR ValueFilter(=, 'binary:') AND PageFilter(1)"}) {
    BeginScan();
    request_.set_part_cells(UINT64_MAX);
    CellText found;
    Matcher matcher({}, FilterOf(filter));
    matcher.SendTo(&found);
    int pauses = 0;
    while (!has_ended_) pauses += NextPage(&matcher).value().has_paused() ? 1 : 0;
    EXPECT_EQ(pauses, 2);
    EXPECT_EQ(found.text, "hub/g:last@1=wanted ");
  }
}

TEST_F(WideRows, RepliesHaveWholeBatchesAndOnlyTheLastOfARowIsNotPartial) {
  for (const size_t batch : {size_t{100}, size_t{130}, SIZE_MAX}) {
    PutColumns("hub", 1000, std::string(1000, 'v'));
    BeginScan();
    Matcher matcher({}, nullptr);
    UnfinishedRow row;
    size_t cells = 0;
    while (!has_ended_) {
      pb::ScanResponse response;
      std::string block;
      const ReplyLimits limits{.batch = batch, .results = 1, .bytes = 200'000, .allows_parts = true};
      ScanReply reply(limits, std::move(row), &response, &block);
      matcher.SendTo(&reply);
      while (!has_ended_ && !reply.IsFull()) ASSERT_EQ(NextPage(&matcher).status(), OkStatus());
      row = reply.Finish();
      if (response.cells_per_result().empty()) continue;
      ASSERT_EQ(response.cells_per_result_size(), 1);
      cells += response.cells_per_result(0);
      EXPECT_EQ(response.is_partial(0), cells < 1000);
      // A KeyValue has 24 bytes besides its row, family, qualifier and value.
      EXPECT_EQ(block.size(), response.cells_per_result(0) * (24 + 3 + 1 + 6 + 1000));
      EXPECT_LE(block.size(), 202'000);
      EXPECT_TRUE(batch == SIZE_MAX || cells == 1000 || response.cells_per_result(0) == batch);
    }
    EXPECT_EQ(cells, 1000);
  }
}

}  // namespace
}  // namespace tusk::tablets::hbase
