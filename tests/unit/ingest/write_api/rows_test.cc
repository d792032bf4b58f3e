// From the bytes of a request to the values that a query gives.
#include <gmock/gmock.h>

#include "common/base/byte_codec.h"
#include "ingest/write_api/retry.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/storage/tables/checks.h"
#include "tests/unit/common/text/encoded_samples.h"
#include "tests/unit/ingest/write_api/samples.h"
#include "tests/unit/ingest/write_api/warehouse.h"

namespace tusk::sql::ingest {
namespace {

using samples::Json;
using samples::Proto;
using ::testing::HasSubstr;
using namespace std::string_literals;  // NOLINT(google-build-using-namespace)

class IngestedRows : public ::testing::Test {
 protected:
  // The columns of the request's rows, or why the request or its first bad row is refused.
  std::string Stored(const api::AppendRowsRequest& request, const std::string& columns) {
    const auto packed = house_.Pack(request);
    if (const auto* refusal = std::get_if<Refusal>(&packed)) return refusal->message;
    const Append& append = std::get<Append>(packed);
    if (!append.rows.errors.empty()) return append.rows.errors.begin()->second;
    tables::Change emptied{.folder = Warehouse::kFolder, .base = house_.Table(), .added = {}, .removed = {}};
    for (const tables::DataFile& file : emptied.base->files) emptied.removed.push_back(file.path);
    EXPECT_TRUE(house_.Commit(emptied).ok());
    EXPECT_FALSE(Warehouse::Ask(writer_, append).refusal);
    return house_.Select("SELECT " + columns + " FROM public.t");
  }
  std::string Value(const std::string& column, const std::string& json) {
    return Stored(Json({"{\"" + column + "\":" + json + "}"}), '"' + column + '"');
  }
  // Field 1, of this type, has these bytes behind its tag.
  std::string Wire(const std::string& column, const std::string& type, const std::string& bytes) {
    const char tag = type == "DOUBLE" ? 9 : type == "FLOAT" ? 13 : type == "BYTES" || type == "STRING" ? 10 : 8;
    return Stored(Proto("field { name: '" + column + "' number: 1 type: TYPE_" + type + " }", {tag + bytes}), '"' + column + '"');
  }
  void Alter(const std::function<void(tables::Metadata&)>& change) {
    tables::Metadata metadata = house_.Table()->metadata;
    change(metadata);
    ASSERT_TRUE(
        house_.Commit({.folder = Warehouse::kFolder, .base = house_.Table(), .added = {}, .removed = {}, .metadata = metadata})
            .ok());
  }
  static std::string Varint(int64_t number) {
    ByteWriter bytes;
    bytes.Number(static_cast<uint64_t>(number));
    return bytes.Take();
  }

  Warehouse house_{samples::AllKinds()};
  LogWriter writer_ = house_.NewWriter();
};

TEST_F(IngestedRows, EachTypeIsTakenFromItsText) {
  EXPECT_EQ(Value("n", R"("-2147483648")"), "-2147483648");
  EXPECT_EQ(Value("n", "1.0e3"), "1000");
  EXPECT_EQ(Value("m", "-1.005"), "-1.01");
  EXPECT_EQ(Stored(Json({R"({"big":123456789012345678.00000000000000000001})"}), "big > 123456789012345678"), "t");
  EXPECT_EQ(Value("s", R"("äöüßé")"), "äöüßé");
  EXPECT_EQ(Value("raw", R"("AP8=")"), "\\x00ff");
  EXPECT_EQ(Value("day", R"("0001-1-1")"), "0001-01-01");
  EXPECT_EQ(Value("civil", R"("1969-12-31T23:59:59.9999999")"), "1969-12-31 23:59:59.999999");
  EXPECT_EQ(Value("at", R"("2026-01-01 00:30+01:30")"), "2025-12-31 23:00:00+00");
  EXPECT_EQ(Value("clock", R"("7:05")"), "07:05:00");
  EXPECT_EQ(Value("span", R"("1-2 3 4:05:06")"), "1 year 2 mons 3 days 04:05:06");
  EXPECT_EQ(Value("id", R"("123E4567e89b12d3a456426614174000")"), "123e4567-e89b-12d3-a456-426614174000");
  EXPECT_EQ(Value("doc", R"({"a": [1.10, null]})"), R"({"a":[1.10,null]})");
}

TEST_F(IngestedRows, NumericWithoutAScaleIsNotRounded) {
  Alter([](tables::Metadata& table) {
    table.fields.push_back({"bare", "decimal(38,17)", true, {{"tusk.type_name", R"("numeric")"}}});
  });
  EXPECT_EQ(Value("bare", "0.12345678901234567000"), "0.12345678901234567");
  EXPECT_THAT(Value("bare", "0.123456789012345678"), HasSubstr("up to 17 decimals"));
}

TEST_F(IngestedRows, ANumberOfJsonIsATimeInTheUnitThatItsSizeTells) {
  for (const char* const number : {"1700000000.5", "1700000000500", "1700000000500000", "1700000000500000000"})
    EXPECT_EQ(Value("at", number), "2023-11-14 22:13:20.5+00") << number;
}

TEST_F(IngestedRows, ListsStructsAndMapsKeepTheirNulls) {
  EXPECT_EQ(Stored(Json({R"({"a":[1,null],"p":{"X":0.5},"tags":{"k":true,"l":null}})", R"({"a":"[]"})", "{}"}),
                   "a, p.x, tags['k'], cardinality(tags)"),
            "{1,NULL} 0.5 t 2|{} NULL NULL NULL|NULL NULL NULL NULL");
}

TEST_F(IngestedRows, WhatDoesNotFitIsNamedWithItsColumnTypeLimitAndValue) {
  EXPECT_EQ(Value("s", R"("sixsix")"),
            R"(The field s is STRING(5) and takes at most 5 characters, not 6; the row has "sixsix".)");
  EXPECT_THAT(Value("n", "2147483648"), HasSubstr("-2147483648 to 2147483647; the row has 2147483648"));
  EXPECT_THAT(Value("n", "1.5"), HasSubstr("whole numbers"));
  EXPECT_THAT(Value("m", "99999999.995"), HasSubstr("8 digits"));
  EXPECT_THAT(Value("f", "1e39"), HasSubstr("up to"));
  EXPECT_THAT(Value("day", R"("2026-02-29")"), HasSubstr("years 1 to 9999"));
  EXPECT_THAT(Value("clock", R"("24:00:00")"), HasSubstr("23:59:59"));
  EXPECT_THAT(Value("doc", R"("{")"), HasSubstr("takes JSON"));
  EXPECT_THAT(Value("p", "{}"), HasSubstr("p.x is REQUIRED"));
  EXPECT_THAT(Value("tags", R"({"k":true,"k":false})"), HasSubstr("same key twice"));
  EXPECT_THAT(Value("n", R"(1,"N":2)"), HasSubstr("two values for n"));
  EXPECT_THAT(Value("nope", "1"), HasSubstr(R"(no column "nope")"));
  EXPECT_THAT(Wire("s", "STRING", "\x01\xff"), HasSubstr("UTF-8"));
}

TEST_F(IngestedRows, NumbersOfProtocolBuffersMeanWhatBigQuerySays) {
  EXPECT_EQ(Wire("day", "INT32", Varint(2'932'896)), "9999-12-31");
  EXPECT_THAT(Wire("day", "INT32", Varint(-719'163)), HasSubstr("years 1 to 9999"));
  EXPECT_EQ(Wire("at", "INT64", Varint(-1)), "1969-12-31 23:59:59.999999+00");
  EXPECT_EQ(Wire("civil", "INT64", Varint((int64_t{2026} << 26 | 12 << 22 | 25 << 17 | 23 << 12 | 4 << 6 | 5) << 20 | 6)),
            "2026-12-25 23:04:05.000006");
  EXPECT_EQ(Wire("clock", "INT64", Varint((int64_t{23} << 12 | 4 << 6 | 5) << 20)), "23:04:05");
  EXPECT_EQ(Wire("m", "BYTES", "\x04\x80\x83\x7e\xb5"), "-1.25");  // times 10^9
  EXPECT_EQ(Wire("big", "BYTES", "\x10\x00\x00\x00\x00\x40\x22\x8a\x09\x7a\xc4\x86\x5a\xa8\x4c\x3b\x4b"s),
            "1.00000000000000000000");  // 10^38
  EXPECT_EQ(Wire("m", "FLOAT", "\xcd\xcc\x8c\x3f"), "1.10");
  EXPECT_EQ(Wire("n", "SINT32", "\x03"), "-2");
  EXPECT_THAT(Wire("n", "UINT64", Varint(-1)), HasSubstr("18446744073709551615"));
  EXPECT_THAT(Wire("n", "DOUBLE", "12345678"), HasSubstr("is double, which the field n of the type INT32 does not take"));
}

TEST_F(IngestedRows, FieldsComeInAnyOrderPackedOrNotAndInPieces) {
  const std::string fields = R"(name: 'Row' field { name: 'A' number: 7 type: TYPE_INT64 label: LABEL_REPEATED }
      field { name: 'n' number: 1 type_name: '.google.protobuf.Int32Value' } field { name: 'at' number: 2 type_name: 'Copy' }
      field { name: 's' number: 3 type: TYPE_ENUM type_name: '.pkg.Row.Kind' default_value: 'TWO' }
      nested_type { name: 'Copy' field { name: 'seconds' number: 1 type: TYPE_INT64 } field { name: 'nanos' number: 2 type: TYPE_INT32 } }
      enum_type { name: 'Kind' value { name: 'ONE' number: 1 } value { name: 'TWO' number: 2 } })";
  EXPECT_EQ(Stored(Proto(fields, {"\x38\x01\x12\x02\x08\x02\x3a\x02\x02\x03\x0a\x00\x12\x03\x10\xe8\x07\x18\x01"s, ""}),
                   "a, n, \"at\", s"),
            "{1,2,3} 0 1970-01-01 00:00:02.000001+00 ONE|{} NULL NULL TWO");
  EXPECT_THAT(Stored(Proto(fields, {"\x20\x01"}), "n"), HasSubstr("number 4 is not in it"));
  EXPECT_THAT(Stored(Proto(fields, {"\x3a\x05\x01"}), "n"), HasSubstr("cut off"));
  EXPECT_THAT(Stored(Proto("field { name: 'nope' number: 1 type: TYPE_BOOL }", {""}), "n"), HasSubstr(R"(extra field: "nope")"));
}

TEST_F(IngestedRows, AMissingValueIsNullUnlessTheWriterDoesNotKnowItsColumnOrAsksForTheDefault) {
  api::AppendRowsRequest request = Proto("field { name: 's' number: 1 type: TYPE_STRING }", {""});
  EXPECT_EQ(Stored(request, "s"), "NULL");
  request.set_default_missing_value_interpretation(api::AppendRowsRequest::DEFAULT_VALUE);
  EXPECT_EQ(Stored(request, "s"), "none");
  (*request.mutable_missing_value_interpretations())["S"] = api::AppendRowsRequest::NULL_VALUE;
  EXPECT_EQ(Stored(request, "s"), "NULL");
  (*request.mutable_missing_value_interpretations())["t"] = api::AppendRowsRequest::NULL_VALUE;
  EXPECT_THAT(Stored(request, "s"), HasSubstr(R"(names "t", which is no column)"));
  EXPECT_EQ(Stored(Proto("field { name: 'n' number: 1 type: TYPE_INT32 }", {""}), "s"), "none");
}

TEST_F(IngestedRows, ADefaultOfNowIsWhenTheRowHasCome) {
  Alter([](tables::Metadata& table) { table.fields[3].metadata["tusk.default"] = R"j("now()")j"; });
  EXPECT_EQ(Stored(Json({"{}"}), "\"at\""), "2023-11-14 22:13:20+00");
}

TEST_F(IngestedRows, AClockIsRecognizedInTheTextsOfReleasesAndOfTheAnalyzer) {
  const auto with_default = [this](const std::string& column, const std::string& type_name, const std::string& sql) {
    Alter([&](tables::Metadata& table) {
      tables::Field& field = *std::ranges::find(table.fields, column, &tables::Field::name);
      warehouse::SetFieldProperty(warehouse::field_property::kTypeName, type_name, &field);
      warehouse::SetFieldProperty(warehouse::field_property::kDefault, sql, &field);
    });
    return Stored(Json({"{}"}), '"' + column + '"');
  };
  for (const char* sql : {"CURRENT_DATE", "now()", "tusk_date(now())", "CAST(tusk_timestamp(now()) AS DATE)"})
    EXPECT_EQ(with_default("day", "", sql), "2023-11-14") << sql;
  for (const char* sql : {"LOCALTIMESTAMP", "tusk_timestamp(now())", "tusk_timestamp(tusk_clock_timestamp())"})
    EXPECT_EQ(with_default("civil", "", sql), "2023-11-14 22:13:20") << sql;
  EXPECT_EQ(with_default("at", "timestamptz(3)", "tusk_fit(now(), 'timestamptz(3)', false)"), "2023-11-14 22:13:20+00");
  // CURRENT_DATE is midnight, and not the time of the row.
  EXPECT_THAT(with_default("at", "", "tusk_timestamptz(tusk_date(now()))"), HasSubstr(" 00:00:00+00"));
}

TEST_F(IngestedRows, ADefaultThatDoesNotFitRefusesTheRowsThatNeedIt) {
  Alter([](tables::Metadata& table) { table.fields[1].metadata["tusk.default"] = R"("'too long'")"; });
  EXPECT_THAT(Stored(Json({"{}"}), "s"), HasSubstr("no value for s, and the default fails: value too long"));
  EXPECT_EQ(Value("s", R"("fits")"), "fits");
}

TEST_F(IngestedRows, ChecksSeeValuesAsTheyAreStored) {
  Alter([](tables::Metadata& table) { table.configuration["delta.constraints.not_noon"] = "clock <> '12:00:00'"; });
  EXPECT_THAT(Value("clock", R"("12:00")"), HasSubstr("not_noon"));
}

TEST_F(IngestedRows, ARecordBatchOfArrowGivesItsValuesAndOneThatIsCutOffNone) {
  api::AppendRowsRequest request = samples::Arrow();
  EXPECT_EQ(Stored(request, "n, s, m, \"at\", a"), "1 x -1.25 1970-01-01 00:00:01+00 {1,NULL}|NULL yz NULL NULL {}");
  request.mutable_arrow_rows()->mutable_rows()->mutable_serialized_record_batch()->resize(500);
  EXPECT_THAT(Stored(request, "n"), HasSubstr("no Arrow record batch"));
}

TEST_F(IngestedRows, ATimeThatDividesTheTableIsNearToday) {
  Alter([](tables::Metadata& table) { table.partition_columns = {"day"}; });
  EXPECT_EQ(Value("day", R"("2019-01-01")"), "2019-01-01");
  EXPECT_THAT(Value("day", "0"),
              HasSubstr("5 years back to 1 year ahead, as it divides the table: 2018-11-13 to 2024-11-14, not 1970-01-01"));
}

TEST_F(IngestedRows, ACheckThatFailsOrEndsInAnErrorRefusesItsRowAlone) {
  Alter([](tables::Metadata& table) {
    const std::string sql = "CAST(s AS INTEGER) < 10";
    tables::PutStoredCheck({.name = "small", .condition = "s IS NULL OR " + sql, .sql = sql}, &table);
  });
  const auto packed = house_.Pack(Json({R"({"s":"1"})", R"({"s":"10"})", "[]", R"({"s":null})", "{}"}));
  EXPECT_THAT(std::get<Append>(packed).rows.errors,
              ::testing::ElementsAre(::testing::Pair(1, HasSubstr("check small")), ::testing::Key(2), ::testing::Key(4)));
}

TEST_F(IngestedRows, ADefaultThatReadsOtherFilesIsNotRunWithTheOwnersRights) {
  Alter([](tables::Metadata& table) {
    table.fields[0].metadata["tusk.default"] = R"j("(SELECT count(*) FROM 'dfs:///secret.csv')")j";
  });
  EXPECT_THAT(house_.engines.Describe(house_.Table()->metadata, house_.files).status().message(), HasSubstr("has a query"));
}

TEST_F(IngestedRows, DeadLettersHaveTheValuesOfTheirRowsAndBecomeRowsOnceTheyFit) {
  Alter([](tables::Metadata& table) {
    table.configuration = {{"dead_letters", "on"}, {"delta.constraints.given", "n IS NOT NULL"}};
  });
  EXPECT_EQ(Stored(samples::Arrow(), "s"), "x");
  EXPECT_EQ(Stored(Proto("field { name: 'm' number: 1 type: TYPE_BYTES } field { name: 'day' number: 2 type: TYPE_INT32 }",
                         {"\x0a\x04\x80\x83\x7e\xb5\x10\x01", "\xff"}),
                   "s"),
            "");
  EXPECT_EQ(house_.Select("SELECT data FROM public.t_dead_letters ORDER BY data::text"),
            R"({"m":-1.25,"day":"1970-01-02"}|{"n":null,"s":"yz","m":null,"at":null,"a":[]}|{"unreadable":"/w=="})");
  Alter([](tables::Metadata& table) { table.configuration.erase("delta.constraints.given"); });
  const Result<Retried> retried = RetryDeadLetters(house_.engines, house_.files, "t");
  ASSERT_TRUE(retried.ok()) << retried.status();
  EXPECT_EQ(std::pair(retried->rows, retried->left), std::pair(uint64_t{2}, uint64_t{1}));
  EXPECT_EQ(house_.Select("SELECT s, m, day FROM public.t ORDER BY s"), "none -1.25 1970-01-02|yz NULL NULL");
  EXPECT_EQ(house_.Select("SELECT stream, data FROM public.t_dead_letters"), R"(_default {"unreadable":"/w=="})");
}

TEST(JsonBytes, AreBase64WithOrWithoutPadding) {
  for (const auto& [bytes, hex, base64] : text::kEncodedSamples) {
    EXPECT_EQ(FromBase64(base64), bytes);
    EXPECT_EQ(FromBase64(base64.substr(0, base64.find('='))), bytes);
  }
}

}  // namespace
}  // namespace tusk::sql::ingest
