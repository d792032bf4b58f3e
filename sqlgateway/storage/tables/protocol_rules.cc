#include "sqlgateway/storage/tables/protocol_rules.h"

#include <algorithm>
#include <boost/json.hpp>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/storage/tables/checks.h"
#include "sqlgateway/storage/tables/column_mapping.h"
#include "sqlgateway/storage/tables/nested_nulls.h"
#include "sqlgateway/storage/tables/schema_text.h"
#include "sqlgateway/storage/tables/spark_expression.h"

namespace tusk::sql::tables {

namespace {

constexpr int kFeatureReader = 3, kFeatureWriter = 7;  // versions that name their features

struct Feature {
  std::string_view name;
  int reader;  // the first version that has it; 0: it is nothing to readers
  int writer;
};
constexpr Feature kKnownFeatures[] = {
    {"appendOnly", 0, 2},
    {"invariants", 0, 2},
    {"checkConstraints", 0, 3},
    {"changeDataFeed", 0, 4},
    {"generatedColumns", 0, 4},
    {"columnMapping", 2, 5},
    {"identityColumns", 0, 6},
    {"allowColumnDefaults", 0, kFeatureWriter},
    {"domainMetadata", 0, kFeatureWriter},
    {"inCommitTimestamp", 0, kFeatureWriter},
    {"deletionVectors", kFeatureReader, kFeatureWriter},
    {"timestampNtz", kFeatureReader, kFeatureWriter},
    {"typeWidening", kFeatureReader, kFeatureWriter},
    {"typeWidening-preview", kFeatureReader, kFeatureWriter},
    {"v2Checkpoint", kFeatureReader, kFeatureWriter},
    {"vacuumProtocolCheck", kFeatureReader, kFeatureWriter},
    {"variantType", kFeatureReader, kFeatureWriter},
    {"variantType-preview", kFeatureReader, kFeatureWriter},
    // Other engines would read a table whose rows are in its attached partitions as empty.
    {"tuskAttachedPartitions", kFeatureReader, kFeatureWriter},
};

bool IsKnownFeature(const std::string& name) {
  return std::ranges::any_of(kKnownFeatures, [&](const Feature& each) { return each.name == name; });
}

Status UnknownFeature(const std::string& name, std::string_view act) {
  return Status(Code::kUnimplemented, "the table has the feature " + name + ", with which this program cannot " +
                                          std::string(act) + "; use one that knows it, or remove the feature");
}

bool Contains(const std::vector<std::string>& list, std::string_view name) { return std::ranges::find(list, name) != list.end(); }

std::string Setting(const Metadata& metadata, const std::string& key) {
  const auto found = metadata.configuration.find(key);
  return found == metadata.configuration.end() ? "" : found->second;
}

bool IsSwitchedOn(const Metadata& metadata, const std::string& key) {
  return text::EqualsIgnoreCase(Setting(metadata, key), "true");
}

// In a column, or in one that lies in it.
bool AnyFieldHas(const Metadata& metadata, const std::string& key) {
  return std::ranges::any_of(metadata.fields, [&](const Field& field) {
    return field.metadata.contains(key) || field.type.find("\"" + key + "\"") != std::string::npos;
  });
}

// A nested type is compact JSON, where it follows the key type, elementType, keyType or valueType.
bool HasVariant(const Field& field) {
  return field.type == "variant" || field.type.find(R"(ype":"variant")") != std::string::npos;
}

bool IsOn(const Protocol& protocol, std::string_view feature) {
  if (protocol.writer >= kFeatureWriter) return Contains(protocol.writer_features, feature);
  return std::ranges::any_of(kKnownFeatures,
                             [&](const Feature& each) { return each.name == feature && each.writer <= protocol.writer; });
}

std::vector<std::string_view> FeaturesInUse(const Metadata& metadata) {
  std::vector<std::string_view> used;
  const auto add = [&](std::string_view feature, bool in_use) {
    if (in_use) used.push_back(feature);
  };
  add("checkConstraints",
      std::ranges::any_of(metadata.configuration, [](const auto& each) { return each.first.starts_with(kConstraintPrefix); }));
  add("columnMapping", HasColumnMapping(metadata));
  add("changeDataFeed", IsSwitchedOn(metadata, "delta.enableChangeDataFeed"));
  add("appendOnly", IsSwitchedOn(metadata, "delta.appendOnly"));
  add("inCommitTimestamp", HasInCommitTimes(metadata));
  add("deletionVectors", IsSwitchedOn(metadata, "delta.enableDeletionVectors"));
  add("v2Checkpoint", Setting(metadata, "delta.checkpointPolicy") == "v2");
  add("tuskAttachedPartitions", metadata.configuration.contains("tusk.partition_key"));
  add("timestampNtz", std::ranges::any_of(metadata.fields, [](const Field& field) {
        return field.type == "timestamp_ntz" || field.type.find("\"timestamp_ntz\"") != std::string::npos;
      }));
  return used;
}

Constraint ConstraintOfOtherWriter(const std::string& name, const std::string& condition, const Metadata& metadata) {
  const Result<std::string> sql = SparkToEngineSql(condition, metadata.fields);
  if (sql.ok()) return {name, *sql, true};
  return {name, "false /* Tusk cannot evaluate this check */", true, sql.status().message()};
}

}  // namespace

Status CheckReadable(const Protocol& protocol, const Metadata& metadata) {
  if (protocol.reader > kFeatureReader) {
    return Status(Code::kUnimplemented, "the table needs version " + std::to_string(protocol.reader) +
                                            " of the Delta protocol to be read; this program knows 1 to 3");
  }
  if (protocol.reader == kFeatureReader) {
    for (const std::string& feature : protocol.reader_features) {
      if (!IsKnownFeature(feature)) return UnknownFeature(feature, "read it");
    }
  }
  if (const auto variant = std::ranges::find_if(metadata.fields, HasVariant); variant != metadata.fields.end())
    return UnknownFeature("variantType in the column " + variant->name, "read it");
  if (!AnyFieldHas(metadata, "delta.typeChanges")) return OkStatus();
  if (const auto change = FindUnknownTypeChange(metadata)) return UnknownFeature("typeWidening from " + *change, "read it");
  return OkStatus();
}

Status IgnoreStrayMapping(const Protocol& protocol, Metadata* metadata) {
  const bool has_feature = protocol.reader == 2 || Contains(protocol.reader_features, "columnMapping") ||
                           (protocol.reader > 2 && IsOn(protocol, "columnMapping"));
  if (has_feature || !HasColumnMapping(*metadata)) return OkStatus();
  if (AnyFieldHas(*metadata, "delta.columnMapping.physicalName")) {
    return Status(Code::kUnimplemented,
                  "its columns have physical names, but its protocol lacks the feature columnMapping; upgrade the protocol with "
                  "the program that wrote the table");
  }
  metadata->configuration.erase(kColumnMappingProperty);
  return OkStatus();
}

Status CheckWritable(const Protocol& protocol, const Metadata& metadata, ChangeKind change) {
  TUSK_TRY(CheckReadable(protocol, metadata));
  if (protocol.writer > kFeatureWriter) {
    return Status(Code::kUnimplemented, "the table needs version " + std::to_string(protocol.writer) +
                                            " of the Delta protocol to be written; this program knows 1 to 7");
  }
  if (protocol.writer == kFeatureWriter) {
    for (const std::string& feature : protocol.writer_features) {
      if (!IsKnownFeature(feature)) return UnknownFeature(feature, "write to it");
    }
  }
  // Known, but what they ask of a writer is not done here; a table that does not use them can be written.
  if (AnyFieldHas(metadata, "delta.generationExpression")) return UnknownFeature("generatedColumns", "write to it");
  if (AnyFieldHas(metadata, "delta.identity.start")) return UnknownFeature("identityColumns", "write to it");
  if (HasColumnMapping(metadata) && !IsCompletelyMapped(metadata))
    return UnknownFeature("columnMapping with a column that has no id or physical name", "write to it");
  const auto has_inner_invariant = [](const Field& field) {
    return field.type.find("\"delta.invariants\"") != std::string::npos;
  };
  if (change.adds && std::ranges::any_of(metadata.fields, has_inner_invariant))
    return UnknownFeature("invariants in columns of columns", "add rows to it");
  if (change.rearranges) return OkStatus();
  if (change.adds && AnyFieldHas(metadata, "CURRENT_DEFAULT")) return UnknownFeature("allowColumnDefaults", "add rows to it");
  if (change.removes && IsOn(protocol, "appendOnly") && IsSwitchedOn(metadata, "delta.appendOnly")) {
    return FailedPrecondition("rows can only be added to the table, since delta.appendOnly is set; take it away first");
  }
  return OkStatus();
}

Protocol NeededProtocol(const Metadata& metadata, const Protocol& has) {
  Protocol needs = has;
  const std::vector<std::string_view> used = FeaturesInUse(metadata);
  std::vector<const Feature*> missing;
  for (const Feature& feature : kKnownFeatures) {
    if (std::ranges::count(used, feature.name) != 0 && !IsOn(has, feature.name)) missing.push_back(&feature);
  }
  for (const Feature* feature : missing) {
    needs.reader = std::max(needs.reader, feature->reader);
    needs.writer = std::max(needs.writer, feature->writer);
  }
  if (needs.writer < kFeatureWriter) return needs;
  // From this version on what the older ones implied is named too.
  for (const Feature& feature : kKnownFeatures) {
    const bool is_missing = std::ranges::count(missing, &feature) != 0;
    if ((is_missing || IsOn(has, feature.name)) && !Contains(needs.writer_features, feature.name)) {
      needs.writer_features.emplace_back(feature.name);
    }
    if (needs.reader == kFeatureReader && feature.reader != 0 &&
        (is_missing || (has.reader < kFeatureReader && has.reader >= feature.reader)) &&
        !Contains(needs.reader_features, feature.name)) {
      needs.reader_features.emplace_back(feature.name);
    }
  }
  return needs;
}

bool WritesDeletionVectors(const Protocol& protocol, const Metadata& metadata) {
  return IsOn(protocol, "deletionVectors") && IsSwitchedOn(metadata, "delta.enableDeletionVectors");
}

bool HasChangeDataFeed(const Protocol& protocol, const Metadata& metadata) {
  return IsOn(protocol, "changeDataFeed") && IsSwitchedOn(metadata, "delta.enableChangeDataFeed");
}

bool HasInCommitTimes(const Metadata& metadata) { return IsSwitchedOn(metadata, "delta.enableInCommitTimestamps"); }

std::vector<Constraint> Constraints(const Metadata& metadata) {
  std::vector<Constraint> constraints;
  for (const StoredCheck& check : StoredChecksOf(metadata)) {
    switch (check.origin) {
      case StoredCheck::Origin::kSql: constraints.push_back({check.name, check.sql}); break;
      case StoredCheck::Origin::kEarlierRelease: constraints.push_back({check.name, check.condition}); break;
      case StoredCheck::Origin::kOtherWriter:
        constraints.push_back(ConstraintOfOtherWriter(check.name, check.condition, metadata));
    }
  }
  for (const auto& [key, value] : metadata.configuration) {
    if (key.starts_with(kRowCheckPrefix)) constraints.push_back({key.substr(kRowCheckPrefix.size()), value});
  }
  for (const Field& field : metadata.fields) {
    if (std::string condition = NestedNotNullCondition(field); !condition.empty())
      constraints.push_back({field.name + "_parts_not_null", std::move(condition)});
    const std::string text = FieldText(field, "delta.invariants");
    if (text.empty()) continue;
    boost::json::error_code error;
    const boost::json::value value = boost::json::parse(text, error);
    const boost::json::value* expression = error ? nullptr : value.find_pointer("/expression/expression", error);
    if (expression != nullptr && expression->is_string()) {
      constraints.push_back(ConstraintOfOtherWriter(field.name, std::string(expression->get_string()), metadata));
    }
  }
  return constraints;
}

}  // namespace tusk::sql::tables
