// The databases, tables and partitions of Hive Metastore's protocol, with the fields that decide what a query reads.
//
// Source: the field numbers are those of hive_metastore.thrift.
// Thread: values.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/status.h"
#include "common/thrift/value.h"

namespace tusk::sql::metastore {

using thrift::ThriftType;
using thrift::ThriftValue;
using Parameters = std::map<std::string, std::string>;

inline constexpr char kManagedTable[] = "MANAGED_TABLE", kExternalTable[] = "EXTERNAL_TABLE", kVirtualView[] = "VIRTUAL_VIEW";

struct Database {
  std::string name{}, description{}, location{};
  Parameters parameters{};
  std::string owner{};
};

struct Column {
  std::string name{}, type{}, comment{};
  bool operator==(const Column&) const = default;
};

// Buckets and sort orders are left out. Tusk's writers do not keep them, so no reader may rely on them.
struct Storage {
  std::vector<Column> columns{};
  std::string location{}, input_format{}, output_format{}, serde{};
  Parameters serde_parameters{};
  bool has_skewed_directories = false;
};

struct Table {
  std::string name{}, database{}, owner{};
  Storage storage{};
  std::vector<Column> partition_keys{};
  Parameters parameters{};
  std::string original_text{}, expanded_text{}, type{};
};

struct Partition {
  std::vector<std::string> values{};
  std::string database{}, table{};
  Storage storage{};
  Parameters parameters{};
};

ThriftValue ToThrift(const std::string& text);
ThriftValue ToThrift(const std::vector<std::string>& texts);
ThriftValue ToThrift(const std::vector<Column>& columns);
ThriftValue ToThrift(const Database& database);
ThriftValue ToThrift(const Table& table);
ThriftValue ToThrift(const Partition& partition);
// The fields are numbered from 1. Those that do not exist are left out.
ThriftValue StructOf(std::vector<ThriftValue> fields);
// Returns a value that does not exist if the struct lacks the field.
const ThriftValue& FieldOf(const ThriftValue& fields, int id);

// A missing value leaves its target as it is. The first value of a wrong type, or text that is not UTF-8, sets the status.
class ObjectReader {
 public:
  void Read(const ThriftValue& value, std::string* text);
  void Read(const ThriftValue& value, bool* flag);
  void Read(const ThriftValue& value, Parameters* parameters);
  void Read(const ThriftValue& value, Column* column);
  void Read(const ThriftValue& value, Storage* storage);
  void Read(const ThriftValue& value, Database* database);
  void Read(const ThriftValue& value, Table* table);
  void Read(const ThriftValue& value, Partition* partition);
  template <class Element>
  void Read(const ThriftValue& value, std::vector<Element>* list) {
    if (!Has(value, ThriftType::kList)) return;
    for (const ThriftValue& element : value.parts) {
      if (status_.ok()) Read(element, &list->emplace_back());
    }
  }
  bool Has(const ThriftValue& value, ThriftType type);
  // Refuses a value that is there and not empty.
  void Refuse(const ThriftValue& value, std::string_view what);
  // Refuses any catalog but Hive's default one.
  void CheckCatalog(std::string_view name);
  const Status& status() const { return status_; }

 private:
  void Fail(std::string message);
  Status status_;
};

// Returns ann for a principal such as ann@EXAMPLE.COM.
inline std::string ShortUserName(const std::string& name) { return name.substr(0, name.find_first_of("/@")); }

}  // namespace tusk::sql::metastore
