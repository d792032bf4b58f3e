#include "sqlgateway/tools/pig/runtime/hcatalog.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/storage/tables/added_columns.h"

namespace tusk::sql::pig {
namespace {

// Hive's database "default" is the schema public.
Result<warehouse::TableName> ParseHiveTableName(const std::string& name) {
  return warehouse::ParseTableName(name.starts_with("default.") ? name.substr(name.find('.') + 1) : name);
}

// Returns Pig's type for one of the engine, and changes `sql` to give a value of it. Any other scalar becomes its text.
std::optional<Field> ConvertTableColumn(const std::string& type, std::string* sql) {
  if (type.ends_with("[]")) {
    std::string element = "e";
    std::optional<Field> inner = ConvertTableColumn(type.substr(0, type.size() - 2), &element);
    if (!inner) return std::nullopt;
    inner->name = "innerfield";
    *sql = "list_transform(" + *sql + ", lambda e: struct_pack(f0 := " + element + "))";
    return Field{.type = TypeKind::kBag, .children = {{.name = "innertuple", .type = TypeKind::kTuple, .children = {*inner}}}};
  }
  if (type == "MAP(VARCHAR, VARCHAR)") return Field{.type = TypeKind::kMap};
  if (type.starts_with("MAP") || type.starts_with("STRUCT") || type == "BLOB") return std::nullopt;
  if (type == "DATE" || type.starts_with("TIMESTAMP")) {
    // The microseconds are dropped, since rounding could change the day.
    const std::string micros = "epoch_us(" + *sql + ")",
                      millis = "(" + micros + " - (" + micros + " % 1000 + 1000) % 1000) // 1000";
    *sql = "CASE WHEN " + *sql + " IS NOT NULL THEN struct_pack(millis := " + millis + ", zone := 'UTC') END";
    return Field{.type = TypeKind::kDatetime};
  }
  constexpr std::pair<std::string_view, TypeKind> kSame[] = {{"BOOLEAN", TypeKind::kBoolean},
                                                             {"INTEGER", TypeKind::kInt},
                                                             {"BIGINT", TypeKind::kLong},
                                                             {"FLOAT", TypeKind::kFloat},
                                                             {"DOUBLE", TypeKind::kDouble}};
  for (const auto& [name, kind] : kSame) {
    if (type == name) return Field{.type = kind};
  }
  const bool is_small = type == "TINYINT" || type == "SMALLINT";
  *sql = "CAST(" + *sql + (is_small ? " AS INTEGER)" : " AS VARCHAR)");
  // A bytearray keeps all digits, and is a number in arithmetic and in aggregates.
  const bool is_decimal = type.starts_with("DECIMAL") || text::ToLower(type).find("numeric") != type.npos;
  return Field{.type = is_small ? TypeKind::kInt : is_decimal ? TypeKind::kBytearray : TypeKind::kChararray};
}

}  // namespace

Result<InputRows> ReadTable(warehouse::Warehouse& warehouse, const std::string& name, Schema* schema) {
  TUSK_ASSIGN(const warehouse::TableName parsed, ParseHiveTableName(name));
  TUSK_ASSIGN(const warehouse::Target table, warehouse.OpenTable(parsed));
  std::string select = "SELECT ";
  for (const tables::Field& column : table.snapshot->metadata.fields) {
    const std::string shown = warehouse::ShownType(column), type = shown.empty() ? engine::EngineType(column.type) : shown;
    std::string sql =
        shown.empty() ? text::QuoteSqlName(column.name) : FormatSql("CAST({} AS {})", SqlName(column.name), RawSql(shown));
    std::optional<Field> field = ConvertTableColumn(type, &sql);
    if (!field)
      return Status(Code::kUnimplemented,
                    "HCatLoader cannot read the column " + column.name + " of " + name + ", of the type " + type);
    field->name = column.name;
    select += sql + " AS c" + std::to_string(schema->size()) + ", ";
    schema->push_back(std::move(*field));
  }
  const tables::PlaceColumns place = tables::PlaceColumnsOf(table.snapshot->metadata);
  return InputRows{
      {.snapshot = table.snapshot, .folder = table.relation.folder, .row_places = true},
      select + FormatSql("CAST(hash({}) AS HUGEINT) * 4294967296 + {} AS pos FROM ", SqlName(place.file), SqlName(place.row))};
}

Result<TableAppend> PlanAppend(warehouse::Warehouse& warehouse, const Step& store, const std::string& partition) {
  TUSK_ASSIGN(const warehouse::TableName parsed, ParseHiveTableName(store.path));
  if (parsed.version >= 0) return InvalidArgument("HCatStorer cannot write to an earlier version of a table");
  if (const auto relation = warehouse.Resolve(parsed.name); relation.ok()) {
    TUSK_TRY(ToPlainStatus(warehouse::RequireWriteAccess(warehouse.catalog().files(), relation->folder,
                                                         "Store the rows in files and add them with COPY, or let the table's "
                                                         "owner give you that access with tusk dfs -setfacl.")));
  }
  TUSK_ASSIGN(const warehouse::Target table, warehouse.OpenTable(parsed));
  TableAppend append{.table = parsed.name, .query = store.query};
  std::string list;
  for (size_t i = 0; i < store.query.schema.size(); ++i) list += (i > 0 ? ", c" : "c") + std::to_string(i);
  for (const std::string& pair : partition.empty() ? std::vector<std::string>() : SplitLocations(partition)) {
    const size_t equals = pair.find('=');
    if (equals == pair.npos) return InvalidArgument("HCatStorer cannot take '" + partition + "'; it expects COLUMN=VALUE,...");
    list += FormatSql(", {}", SqlString(pair.substr(equals + 1)));
    append.query.schema.push_back({.name = pair.substr(0, equals), .type = TypeKind::kChararray});
  }
  append.query.sql = "SELECT " + list + " FROM (" + store.query.sql + ")";
  const auto& columns = table.snapshot->metadata.fields;
  for (const Field& field : append.query.schema) {
    const std::string name = field.name.substr(field.name.rfind(':') + 1);
    auto column = std::ranges::find(columns, name, &tables::Field::name);
    if (column == columns.end()) column = std::ranges::find(columns, text::ToLower(name), &tables::Field::name);
    if (column == columns.end())
      return InvalidArgument("the table " + store.path + " has no column for the field '" + name + "'; name it with AS");
    append.columns.push_back(column->name);
  }
  return append;
}

Status AppendFiles(warehouse::Warehouse& warehouse, const TableAppend& append, dfs::FileSystem& files,
                   const std::vector<std::string>& paths, const std::vector<dfs::RenameStep>& renames) {
  TUSK_ASSIGN(const warehouse::Target table, warehouse.OpenTable({append.table}));
  std::unique_ptr<dfs::InputStream> file;
  size_t opened = 0;
  const auto next = [&] {
    std::string bytes(1 << 20, '\0');
    size_t read = 0;
    while (file == nullptr || (read = engine::ValueOrRaise(file->Read(std::as_writable_bytes(std::span(bytes))))) == 0) {
      if (opened == paths.size()) break;
      file = engine::ValueOrRaise(files.Open(paths[opened++]));
    }
    bytes.resize(read);
    return bytes;
  };
  const std::string id = std::to_string(SecureRandom64());
  TUSK_ASSIGN(warehouse::Written written, warehouse.WriteCsv(append.table, append.columns, id, next));
  if (written.files.empty()) return OkStatus();
  warehouse::Context context = warehouse.NewContext(id);
  warehouse::AddChange(context, table, std::move(written), {}, "WRITE");
  Status committed = warehouse::Commit(context, renames);
  context.transaction.Clear();
  context.names.ForgetMarks();
  return committed;
}

}  // namespace tusk::sql::pig
