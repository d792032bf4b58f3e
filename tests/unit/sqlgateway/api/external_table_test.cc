#include "sqlgateway/api/table_plan.h"
#include "sqlgateway/api/table_reader.h"
#include "tests/unit/sqlgateway/api/followed_table.h"

namespace tusk::sql {
namespace {

using ::testing::HasSubstr;

struct FileSale {
  int64_t id = 0;
  double price = 0;
  std::string shop;
  template <class Self>
  static auto Parts(Self& self) {
    return Columns("id", self.id, "price", self.price, "shop", self.shop);
  }
};

class ExternalTables : public Following {
 protected:
  ExternalTables() {
    tables_.Do(
        "CREATE TABLE sales (id int, price numeric, shop text) WITH (format = csv, location = 'dfs:///in', partition_columns = "
        "'shop')");
  }
  void Write(const std::string& path, const std::string& text) {
    ASSERT_TRUE(dfs::WriteWholeFile(*files_, path, text, {.create_parents = true}).ok());
  }
  Result<FileReader::End> ReadRows(FileReader& reader, uint64_t rows) {
    return reader.Read(rows, [this](std::string_view bytes, size_t* column) {
      FileSale sale;
      row_internal::Taken taken{};
      *column = row_internal::TakeRow(bytes, &sale, &taken);
      if (taken == row_internal::Taken::kValue)
        read_ += std::to_string(sale.id) + ":" + std::to_string(sale.price).substr(0, 6) + ":" + sale.shop + " ";
      return taken;
    });
  }
  std::string read_;
};

TEST_F(ExternalTables, AreSplitAmongTheMapsOfAJob) {
  std::string text = "price;note;id\n";
  for (int id = 1; id <= 300; ++id) text += "1.000,5;\"two\nlines\";" + std::to_string(id) + "\n";
  Write("/in/shop=01/a", text);
  const auto splits = PlanTable(tables_.warehouse(), "sales", FieldsOf<FileSale>(), 3000, "/plan");
  ASSERT_TRUE(splits.ok()) << splits.status();
  EXPECT_EQ(splits->size(), 3u);
  int64_t id = 0;
  for (const mr::InputSplit& split : *splits) {
    mr::TaskProgress progress;
    TableRows<FileSale> rows(*files_, split, progress);
    while (rows.Next()) {
      rows.Apply(
          [&id](const FileSale& sale) { EXPECT_EQ(std::tie(sale.id, sale.price, sale.shop), std::tuple(++id, 1000.5, "01")); });
    }
    EXPECT_TRUE(rows.status().ok()) << rows.status();
    EXPECT_GT(rows.records(), 50u);
  }
  EXPECT_EQ(id, 300);
}

TEST_F(ExternalTables, GiveAStreamEachClosedFileFromAnyPosition) {
  const auto follower = FileFollower::Make(Described<FileSale>("sales"), clock_);
  EXPECT_TRUE(follower->Files().value().empty());
  Write("/in/shop=01/a", "id;price\n1;2,50\n2;1.500\n");
  clock_.Advance(std::chrono::seconds(1));
  const std::vector<std::string> ids = follower->Files().value();
  ASSERT_EQ(ids.size(), 1u);
  const auto first = follower->Open(ids[0], "").value();
  EXPECT_EQ(ReadRows(*first, 1).value(), FileReader::End::kMore);
  EXPECT_EQ(ReadRows(*follower->Open(ids[0], first->position()).value(), 9).value(), FileReader::End::kEnded);
  EXPECT_EQ(read_, "1:2.5000:01 2:1500.0:01 ");
}

TEST_F(ExternalTables, StayKnownToAStreamWhileAFileIsWritten) {
  const auto writer = files_->Create("/in/shop=01/a", {.create_parents = true}).value();
  const std::string text = "id,price\n1,2\n";
  ASSERT_TRUE(writer->Write(std::as_bytes(std::span(text))).ok());
  const auto follower = FileFollower::Make(Described<FileSale>("sales"), clock_);
  const auto reader = follower->Open(follower->Files().value().at(0), "").value();
  EXPECT_EQ(ReadRows(*reader, 9).value(), FileReader::End::kUnfinished);
  // A file that is gone is no loss if it was never finished.
  EXPECT_EQ(ReadRows(*follower->Open("0", reader->position()).value(), 9).value(), FileReader::End::kEnded);
  EXPECT_THAT(ReadRows(*follower->Open("0", "0").value(), 9).status().message(), HasSubstr("was removed"));
  ASSERT_TRUE(writer->Close().ok());
  clock_.Advance(std::chrono::seconds(1));
  EXPECT_EQ(ReadRows(*reader, 9).value(), FileReader::End::kEnded);
  EXPECT_EQ(read_, "1:2.0000:01 ");
}

TEST_F(ExternalTables, GiveAStreamAppendedRowsUnlessTheLastOneWasCut) {
  const auto follower = FileFollower::Make(Described<FileSale>("sales"), clock_);
  const auto append = [&](const std::string& text) {
    const auto writer = files_->Append("/in/shop=01/a").value();
    ASSERT_TRUE(writer->Write(std::as_bytes(std::span(text))).ok());
    ASSERT_TRUE(writer->Close().ok());
    clock_.Advance(std::chrono::seconds(1));
  };
  std::string position;
  const auto read = [&](uint64_t rows) {
    const auto reader = follower->Open(follower->Files().value().at(0), position).value();
    const Status status = ReadRows(*reader, rows).status();
    position = reader->position();
    return status.code();
  };
  Write("/in/shop=01/a", "id,price\n1,2\n");
  EXPECT_EQ(read(9), Code::kOk);
  EXPECT_EQ(read(9), Code::kOk);
  append("3,4\n5,6");
  // This read stops before it finds that the last row has no line end.
  EXPECT_EQ(read(2), Code::kOk);
  append("7\n8,9\n");
  EXPECT_EQ(read(9), Code::kCorruption);
  EXPECT_EQ(read_, "1:2.0000:01 3:4.0000:01 5:6.0000:01 ");
}

TEST_F(ExternalTables, StopAStreamAtARowThatDoesNotFit) {
  Write("/in/shop=01/a", "id,price\n1,2\n19.99,3\n");
  const auto follower = FileFollower::Make(Described<FileSale>("sales"), clock_);
  const Status read = ReadRows(*follower->Open(follower->Files().value().at(0), "").value(), 9).status();
  EXPECT_EQ(read.code(), Code::kInvalidArgument);
  EXPECT_THAT(read.message(), HasSubstr("/in/shop=01/a, line 3"));
}

TEST_F(ExternalTables, KeepFewFilesOpenButLetNoneStarve) {
  for (int file = 0; file < 5; ++file) Write("/in/shop=01/" + std::to_string(file), "id,price\n1,2\n3,4\n");
  const auto follower = FileFollower::Make(Described<FileSale>("sales"), clock_);
  std::vector<std::unique_ptr<FileReader>> readers;
  const std::vector<std::string> ids = follower->Files().value();
  for (const std::string& id : ids) readers.push_back(follower->Open(id, "").value());
  for (size_t i = 0; i < 4; ++i) EXPECT_EQ(ReadRows(*readers[i], 1).value(), FileReader::End::kMore);
  EXPECT_EQ(ReadRows(*readers[4], 1).value(), FileReader::End::kLater);
  EXPECT_EQ(ReadRows(*readers[4], 1).value(), FileReader::End::kMore);
}

}  // namespace
}  // namespace tusk::sql
