#include "tablets/hbase/families.h"

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {
namespace {

// Clients send NONE for an option that their user has not given.
std::string StorageOptionOf(const ThriftValue& option, const char* fallback) {
  const std::string given = text::ToUpper(option.bytes);
  return !option.exists() || given == "NONE" ? fallback : given;
}

Result<admin::ColumnFamily> ToFamily(const ThriftValue& descriptor) {
  constexpr int64_t kDefaultVersions = 3;
  const std::string codec = StorageOptionOf(descriptor["compression"], "LZ4"),
                    bloom = StorageOptionOf(descriptor["bloomFilterType"], "ROW");
  auto compression = admin::ColumnFamily::LZ4;
  if (!admin::ColumnFamily::Compression_Parse(codec, &compression))
    return InvalidArgument("compression " + QuoteKey(codec) + " is not supported; use LZ4, SNAPPY, GZ or ZSTD");
  if (bloom != "ROW" && bloom != "ROWCOL")
    return InvalidArgument("bloomFilterType " + QuoteKey(bloom) + " is not supported; use ROW");
  for (const char* option : {"bloomFilterVectorSize", "bloomFilterNbHashes"}) {
    if (descriptor[option].number != 0) return InvalidArgument(std::string(option) + " is not supported; leave it out");
  }
  admin::ColumnFamily family;
  family.set_compression(compression);
  *family.mutable_gc_rule() =
      Retention{descriptor["maxVersions"].NumberOr(kDefaultVersions), descriptor["timeToLive"].number}.ToRule();
  return family;
}

// HBase cannot express an intersection, so only the limits that hold by themselves are found.
void FindLimits(const admin::GcRule& rule, int64_t* versions, int64_t* seconds) {
  if (rule.has_max_num_versions()) *versions = std::min<int64_t>(*versions, rule.max_num_versions());
  if (rule.has_max_age()) *seconds = std::min(*seconds, rule.max_age().seconds() + (rule.max_age().nanos() > 0 ? 1 : 0));
  for (const admin::GcRule& part : rule.union_().rules()) FindLimits(part, versions, seconds);
}

ThriftValue DescribeFamily(const Table& table, const std::string& name, const admin::GcRule& rule) {
  int64_t versions = Retention::kForever, seconds = Retention::kForever;
  FindLimits(rule, &versions, &seconds);
  ThriftValue descriptor = ThriftValue::Struct();
  descriptor.Set(1, ThriftValue::Binary(name));
  descriptor.Set(2, ThriftValue::Number(ThriftType::kI32, versions));
  descriptor.Set(3, ThriftValue::Binary(admin::ColumnFamily::Compression_Name(table.compression())));
  descriptor.Set(4, ThriftValue::Number(ThriftType::kBool, 0));
  descriptor.Set(5, ThriftValue::Binary("ROW"));
  descriptor.Set(8, ThriftValue::Number(ThriftType::kBool, 1));
  descriptor.Set(9, ThriftValue::Number(ThriftType::kI32, seconds));
  return descriptor;
}

}  // namespace

Retention Retention::Of(const admin::GcRule& rule) {
  Retention retention;
  FindLimits(rule, &retention.versions, &retention.seconds);
  for (const admin::GcRule& part : rule.union_().rules()) {
    const auto& both = part.intersection().rules();
    if (retention.seconds != kForever || both.size() != 2 || !both[0].has_max_age() || !both[1].has_max_num_versions()) continue;
    retention.seconds = both[0].max_age().seconds();
    retention.min_versions = both[1].max_num_versions();
  }
  return retention;
}

admin::GcRule Retention::ToRule() const {
  admin::GcRule rule;
  const bool expires = seconds > 0 && seconds != kForever;
  (expires ? rule.mutable_union_()->add_rules() : &rule)->set_max_num_versions(static_cast<int32_t>(versions));
  if (!expires) return rule;
  admin::GcRule* const old = rule.mutable_union_()->add_rules();
  (min_versions > 0 ? old->mutable_intersection()->add_rules() : old)->mutable_max_age()->set_seconds(seconds);
  if (min_versions > 0) old->mutable_intersection()->add_rules()->set_max_num_versions(static_cast<int32_t>(min_versions));
  return rule;
}

Result<admin::Table> ToTableDefinition(const ThriftValue& descriptors) {
  if (descriptors.parts.empty()) return InvalidArgument("the table has no column family; give at least one");
  admin::Table table;
  for (const ThriftValue& descriptor : descriptors.parts) {
    std::string name = descriptor["name"].bytes;
    if (name.ends_with(':')) name.pop_back();
    const std::string context = "column family " + QuoteKey(name);
    if (table.column_families().contains(name)) return InvalidArgument(context + " is given twice; give it once");
    Result<admin::ColumnFamily> family = ToFamily(descriptor);
    TUSK_TRY(family.status().WithContext(context));
    (*table.mutable_column_families())[name] = std::move(*family);
  }
  return table;
}

ThriftValue DescribeFamilies(const Table& table) {
  std::map<std::string, const admin::GcRule*> sorted;
  for (const auto& [name, family] : table.record().families()) sorted[name + ":"] = &family.definition().gc_rule();
  ThriftValue families = ThriftValue::Map(ThriftType::kBinary, ThriftType::kStruct);
  for (const auto& [name, rule] : sorted) {
    families.parts.push_back(ThriftValue::Binary(name));
    families.parts.push_back(DescribeFamily(table, name, *rule));
  }
  return families;
}

}  // namespace tusk::tablets::hbase
