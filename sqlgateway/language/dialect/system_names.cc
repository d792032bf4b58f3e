#include "sqlgateway/language/dialect/system_names.h"

#include <set>
#include <utility>

#include "common/text/sql_template.h"

namespace tusk::sql::dialect {
namespace {

struct CreatedNames {
  std::set<std::string, std::less<>> relations, functions,
      table_functions;  // with their schema; all functions are among `functions`

  explicit CreatedNames(std::initializer_list<std::string_view> texts) {
    for (std::string_view text : texts) {
      while (!text.empty()) {
        const size_t end = std::min(text.find('\n'), text.size());
        Read(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
      }
    }
  }

  // CREATE OR REPLACE MACRO pgc.name(...): the words stand at the beginning of a line.
  void Read(std::string_view line) {
    const auto word = [&line] {
      const size_t begin = std::min(line.find_first_not_of(' '), line.size());
      const size_t end = std::min(line.find_first_of(" (", begin), line.size());
      const std::string_view found = line.substr(begin, end - begin);
      line.remove_prefix(end);
      return found;
    };
    if (!line.starts_with("CREATE ")) return;
    for (std::string_view next = word(); !next.empty(); next = word()) {
      if (next != "VIEW" && next != "TABLE" && next != "MACRO" && next != "FUNCTION") continue;
      std::string name(word());
      if (name == "IF") {
        word(), word();
        name = word();
      }
      std::erase(name, '"');
      if (line.find(") AS TABLE") != std::string_view::npos) table_functions.insert(name);
      (next == "MACRO" || next == "FUNCTION" ? functions : relations).insert(std::move(name));
      return;
    }
  }
};

std::string FindCreated(std::string_view schema, std::string_view name, std::set<std::string, std::less<>> CreatedNames::*kind) {
  static const CreatedNames created({CatalogSql(), FunctionsSql()});
  const std::string_view here = schema == "information_schema"             ? "information_schema_tusk"
                                : schema.empty() || schema == "pg_catalog" ? "pgc"
                                                                           : "";
  if (here.empty()) return {};
  std::string full = std::string(here) + "." + std::string(name);
  if (!(created.*kind).contains(full)) return {};
  return FormatSql("{}.{}", RawSql(here), SqlName(name));
}

// A column's name implies its type throughout pg_catalog. Each name has a space before and after it.
constexpr std::pair<std::string_view, std::string_view> kCatalogColumnTypes[] = {
    {"name",
     " relname typname nspname attname conname proname oprname rolname usename datname spcname amname collname lanname fdwname"
     " srvname opcname opfname extname rulename tgname polname pubname subname stxname evtname cfgname dictname prsname tmplname"
     " enumlabel schemaname tablename tableowner tablespace viewname viewowner matviewname matviewowner indexname indexrelname"
     " sequencename sequenceowner groname policyname slot_name plugin evtevent tgoldtable tgnewtable subslotname "},
    {"char",
     " typtype typcategory typdelim typalign typstorage relkind relpersistence relreplident attalign attstorage attcompression"
     " attidentity attgenerated contype confupdtype confdeltype confmatchtype prokind provolatile proparallel aggkind"
     " aggfinalmodify aggmfinalmodify oprkind amtype collprovider datlocprovider partstrat deptype castcontext castmethod"
     " defaclobjtype ev_type ev_enabled tgenabled evtenabled polcmd amoppurpose subtwophasestate srsubstate privtype "},
    {"char[]", " proargmodes stxkind "},
    {"regproc",
     " typinput typoutput typreceive typsend typmodin typmodout typanalyze typsubscript prosupport aggfnoid aggtransfn aggfinalfn"
     " aggcombinefn aggserialfn aggdeserialfn aggmtransfn aggminvtransfn aggmfinalfn oprcode oprrest oprjoin amhandler amproc"
     " conproc rngcanonical rngsubdiff trffromsql trftosql prsstart prstoken prsend prsheadline prslextype tmplinit tmpllexize "},
    {"int2vector", " indkey indoption partattrs stxkeys tgattr prattrs "},
    {"oidvector", " proargtypes indcollation indclass partclass partcollation "},
    {"aclitem[]", " relacl typacl nspacl attacl proacl datacl spcacl lanacl fdwacl srvacl lomacl paracl defaclacl initprivs "},
    {"pg_node_tree",
     " adbin conbin indexprs indpred relpartbound partexprs polqual polwithcheck prqual ev_qual ev_action tgqual typdefaultbin"
     " proargdefaults prosqlbody stxexprs "},
    {"xid", " xmin relfrozenxid relminmxid datfrozenxid datminmxid backend_xid backend_xmin transactionid catalog_xmin "}};

}  // namespace

std::string_view SystemColumnType(std::string_view relation, std::string_view column) {
  if (relation.starts_with("information_schema")) {
    const bool is_identifier = column.ends_with("_name") || column.ends_with("_schema") || column.ends_with("_catalog") ||
                               column.ends_with("_owner") || column == "grantor" || column == "grantee";
    return is_identifier ? "name" : "";
  }
  const std::string word = " " + std::string(column) + " ";
  for (const auto& [type, columns] : kCatalogColumnTypes) {
    if (columns.find(word) != std::string_view::npos) return type;
  }
  return {};
}

bool IsHiddenSystemColumn(std::string_view relation, std::string_view column) {
  return column == "tableoid" || (column == "xmin" && relation.find("pg_replication_slots") == std::string_view::npos);
}

std::string SystemRelation(std::string_view schema, std::string_view name) {
  return schema.empty() && !name.starts_with("pg_") ? "" : FindCreated(schema, name, &CreatedNames::relations);
}

std::string SystemFunction(std::string_view schema, std::string_view name) {
  return FindCreated(schema, name, &CreatedNames::functions);
}

bool IsScalarSystemFunction(std::string_view schema, std::string_view name) {
  return !SystemFunction(schema, name).empty() && FindCreated(schema, name, &CreatedNames::table_functions).empty();
}

}  // namespace tusk::sql::dialect
