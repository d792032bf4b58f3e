// CREATE, REGISTER and ALTER.
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "sqlgateway/language/hive/parser.h"
#include "sqlgateway/language/hive/storage.h"

namespace tusk::sql::hive {

Statement Parser::ParseCreate() {
  if (Accept("database") || Accept("schema")) return ParseCreateDatabase();
  if (Accept("view")) return ParseView(false);
  if (Accept("or replace view")) return ParseView(true);
  return ParseCreateTable();
}

CreateDatabase Parser::ParseCreateDatabase() {
  CreateDatabase create{.if_not_exists = Accept("if not exists")};
  create.name = SchemaName();
  if (Accept("comment")) create.comment = String();
  RefuseAny({"location", "managedlocation"}, "CREATE DATABASE with ",
            "A database is a directory of the warehouse. Give a LOCATION to each table that must be elsewhere.");
  RefuseAny({"with dbproperties"}, "CREATE DATABASE ");
  return create;
}

CreateView Parser::ParseView(bool replace) {
  CreateView view{.replace = replace, .if_not_exists = Accept("if not exists")};
  view.name = QualifiedName();
  if (Accept("(")) {
    do {
      view.columns.push_back(Name());
      if (Accept("comment")) String();
    } while (Accept(","));
    Expect(")");
  }
  if (Accept("comment")) view.comment = String();
  RefuseAny({"partitioned on", "tblproperties", "set tblproperties", "rename"}, "a view with ");
  Expect("as");
  view.query = ParseQuery();
  return view;
}

CreateTable Parser::ParseCreateTable() {
  CreateTable table{.temporary = Accept("temporary")};
  // All managed tables are transactional.
  if (!Accept("transactional")) Accept("managed");
  table.external = Accept("external");
  Expect("table");
  table.if_not_exists = Accept("if not exists");
  table.name = QualifiedName();
  if (Accept("like")) {
    RefuseAny({"file"}, "CREATE TABLE LIKE ");
    table.like = QualifiedName();
  } else if (Sees("(")) {
    table.columns = ColumnDefinitions();
  }
  while (TableClause(&table)) continue;
  if (!table.like && table.columns.empty() && Accept("as")) table.query = std::make_shared<const Query>(ParseQuery());
  if (table.columns.size() == table.partition_count && !table.query && (!table.like || table.partition_count > 0))
    Expected("a list of columns, LIKE or AS");
  if (!table.partition_names.empty() && !table.query) Expected("the types of the partition columns, or AS");
  return table;
}

bool Parser::TableClause(CreateTable* table) {
  if (Accept("comment")) {
    table->properties["comment"] = String();
  } else if (Accept("partitioned by")) {
    RefuseAny({"spec"}, "PARTITIONED BY ");
    if (table->partition_count > 0) Expected("only one PARTITIONED BY");
    if (Sees(",", 2) || Sees(")", 2)) return table->partition_names = NameList(), true;
    const std::vector<Column> columns = ColumnDefinitions();
    table->partition_count = columns.size();
    table->columns.insert(table->columns.end(), columns.begin(), columns.end());
  } else if (Accept("clustered by")) {
    // Buckets and skew decide only which file gets a row. TABLESAMPLE computes its buckets anew.
    table->properties[kBucketColumnsProperty] = text::Join(NameList(), ",");
    if (Accept("sorted by (")) SortKeys(), Expect(")");
    Expect("into");
    Digits();
    Expect("buckets");
  } else if (Accept("skewed by")) {
    NameList();
    Expect("on (");
    ExpressionList();
    Expect(")");
    RefuseAny({"stored as directories"});
  } else if (Accept("location")) {
    if (Peek().text.empty()) Expected("a directory");
    table->location = String();
  } else if (Accept("tblproperties")) {
    PropertyList(&table->properties);
  } else {
    return StorageClause(&table->properties);
  }
  return true;
}

Column Parser::ColumnDefinition() {
  const std::string hint = "Create the table with tusk sql, or leave the constraint out.";
  RefuseAny({"primary key", "foreign key", "constraint", "unique (", "check ("}, "In Hive's language, ", hint);
  Column column{Name(), ParseType()};
  if (Accept("not null")) column.not_null = !Accept("disable");
  while (Accept("enable") || Accept("enforced") || Accept("novalidate") || Accept("rely") || Accept("norely")) continue;
  RefuseAny({"primary key", "references", "constraint", "unique", "check", "default"}, "In Hive's language, ", hint);
  if (Accept("comment")) column.comment = String();
  return column;
}

std::vector<Column> Parser::ColumnDefinitions() {
  std::vector<Column> columns;
  Expect("(");
  do columns.push_back(ColumnDefinition());
  while (Accept(","));
  Expect(")");
  return columns;
}

bool Parser::StorageClause(Properties* properties) {
  RefuseAny({"stored by"}, "", "Tusk runs no storage handlers. Export the data as text or Parquet files.");
  if (Accept("row format delimited")) {
    Delimiters(properties);
  } else if (Accept("row format serde")) {
    (*properties)[kSerdeProperty] = String();
    if (Accept("with serdeproperties")) PropertyList(properties);
  } else if (Accept("stored as inputformat")) {
    (*properties)[kFormatProperty] = String();
    Expect("outputformat");
    String();
  } else if (Accept("stored as")) {
    (*properties)[kFormatProperty] = Name();
  } else {
    return false;
  }
  return true;
}

void Parser::Delimiters(Properties* properties) {
  constexpr std::pair<std::string_view, const char*> kClauses[] = {{"fields terminated by", "field.delim"},
                                                                   {"escaped by", "escape.delim"},
                                                                   {"collection items terminated by", "collection.delim"},
                                                                   {"map keys terminated by", "mapkey.delim"},
                                                                   {"lines terminated by", "line.delim"},
                                                                   {"null defined as", "serialization.null.format"}};
  for (const auto& [words, property] : kClauses) {
    if (Accept(words)) (*properties)[property] = String();
  }
}

void Parser::PropertyList(Properties* properties) {
  Expect("(");
  do {
    const std::string name = String();
    Expect("=");
    (*properties)[name] = String();
  } while (Accept(","));
  Expect(")");
}

CreateMacro Parser::ParseCreateMacro() {
  CreateMacro macro{Name()};
  if (!Accept("( )")) macro.parameters = ColumnDefinitions();
  macro.body = ParseExpression();
  return macro;
}

Register Parser::ParseRegister() {
  Register parsed{.kind = Accept("database") ? Drop::Kind::kDatabase : Accept("view") ? Drop::Kind::kView : Drop::Kind::kTable};
  CreateTable& object = parsed.object;
  const bool is_table = parsed.kind == Drop::Kind::kTable;
  if (is_table) Expect("table");
  if (parsed.kind == Drop::Kind::kDatabase) {
    object.name.schema = SchemaName();
  } else {
    object.name = QualifiedName();
    object.columns = ColumnDefinitions();
  }
  if (is_table && Sees("partitioned by")) TableClause(&object);
  if (!object.partition_names.empty()) Expected("the types of the partition columns");
  if (Accept("owner")) parsed.owner = String();
  if (parsed.kind != Drop::Kind::kView && Accept("location")) object.location = String();
  if (is_table && object.location.empty()) Expected("LOCATION");
  if (Accept("properties")) PropertyList(&object.properties);
  while (object.partition_count > 0 && Sees("partition (")) {
    parsed.partitions.push_back({Partition()});
    if (Accept("location")) parsed.partitions.back().location = String();
  }
  if (parsed.kind != Drop::Kind::kView) return parsed;
  Expect("as");
  object.properties[kViewTextProperty] = String();
  return parsed;
}

Statement Parser::ParseAlterTable() {
  AlterTable alter{.table = QualifiedName()};
  if (PartitionSpec spec = Partition(); !spec.empty()) {
    if (Accept("concatenate")) return Maintain{alter.table};
    if (Accept("rename to")) {
      if (!Sees("partition (")) Expected("PARTITION");
      return RenamePartition{alter.table, std::move(spec), Partition()};
    }
    if (!Accept("set location")) Unsupported("ALTER TABLE ... PARTITION ... " + text::ToUpper(Name()));
    return AddPartitions{alter.table, false, true, {{std::move(spec), String()}}};
  }
  if (Accept("concatenate")) return Maintain{alter.table};
  if (Accept("recover partitions")) return Repair{alter.table};
  if (Sees("add partition") || Sees("add if not exists")) {
    Take();
    AddPartitions add{alter.table, Accept("if not exists")};
    if (!Sees("partition (")) Expected("PARTITION");
    while (Sees("partition (")) {
      add.partitions.push_back({Partition()});
      if (Accept("location")) add.partitions.back().location = String();
    }
    return add;
  }
  if (Sees("drop partition") || Sees("drop if exists")) {
    Take();
    // By default Hive ignores a missing partition even without IF EXISTS.
    Accept("if exists");
    DropPartitions drop{alter.table};
    do {
      if (!Sees("partition (")) Expected("PARTITION");
      drop.partitions.push_back(Partition(true));
    } while (Accept(","));
    Accept("purge");
    return drop;
  }
  alter.kind = AlterTable::Kind::kSetProperties;
  if (Accept("rename to")) {
    alter.kind = AlterTable::Kind::kRename;
    alter.new_name = QualifiedName();
  } else if (Accept("add columns")) {
    alter.kind = AlterTable::Kind::kAddColumns;
    alter.columns = ColumnDefinitions();
  } else if (Accept("change")) {
    alter.kind = AlterTable::Kind::kChangeColumn;
    Accept("column");
    alter.subject = Name();
    alter.columns.push_back(ColumnDefinition());
    RefuseAny({"first", "after"}, "CHANGE COLUMN with ", "Create a table with the columns in the new order.");
  } else if (Accept("set location")) {
    alter.kind = AlterTable::Kind::kSetLocation;
    alter.subject = String();
  } else if (Accept("set tblproperties") || Accept("set serdeproperties")) {
    PropertyList(&alter.properties);
  } else {
    const std::string verb = text::ToUpper(Name());
    Unsupported("ALTER TABLE ... " + verb + (SeesName() ? " " + text::ToUpper(Peek().text) : ""));
  }
  // Partitions have no columns of their own, so a change always reaches them.
  if (!Accept("cascade")) Accept("restrict");
  return alter;
}

}  // namespace tusk::sql::hive
