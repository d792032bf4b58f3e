#include "ingest/databases/capture/postgres/publication.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cstdlib>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_quoting.h"
#include "ingest/databases/drivers/type_mapping.h"

namespace tusk::databases::capture {
namespace {

constexpr int kVersionWithRowFilters = 150000;
constexpr int64_t kMaxColumnsOfPostgres = 1600;

// It returns a row for each column, and one for a table without columns. `listed` and `schemas` depend on the server's version.
// The log lacks the changes from while a table was not published. `memberships` shows such a time afterwards, because it names
// the catalog rows by which the table, or one that it is a partition of, belongs to the publication. `forms` names the
// labels and attributes within a type, because they decide how its stored values are written.
// ATTACH PARTITION updates the rows of the user's columns in pg_attribute, but not those of the system's. TRUNCATE numbers the file
// of an index right after that of the table, whereas a rewrite takes the numbers between them for a row type.
constexpr const char* kPublishedColumnsQuery = R"sql(
published AS (
  SELECT c.oid, t.schemaname, t.tablename, c.relkind, c.relispartition, c.relreplident, max(t.attnames) AS names,
    CASE WHEN bool_and(t.rowfilter IS NOT NULL) THEN string_agg('(' || t.rowfilter || ')', ' OR ' ORDER BY p.oid) END AS filter,
    bool_or(p.pubinsert) AND bool_or(p.pubupdate) AND bool_or(p.pubdelete) AND bool_or(p.pubtruncate) AS is_complete,
    bool_or(p.pubupdate OR p.pubdelete) AS needs_identity,
    string_agg(concat_ws(':', p.oid, p.xmin, ARRAY(
      SELECT concat_ws(':', (SELECT r.oid FROM pg_publication_rel r WHERE r.prpubid = p.oid AND r.prrelid = a.oid),
        (SELECT max(concat_ws(':', s.oid, d.xmin)) FROM schemas s JOIN pg_depend d ON d.refobjid = s.pnnspid
          WHERE s.pnpubid = p.oid AND d.classid = 'pg_class'::regclass AND d.objid = a.oid),
        (SELECT i.xmin FROM pg_inherits i WHERE i.inhrelid = a.oid AND c.relispartition))
      FROM unnest(ARRAY(SELECT relid::oid FROM pg_partition_ancestors(c.oid)) || c.oid) a(oid))), ',' ORDER BY p.oid) AS memberships
  FROM listed t JOIN chosen p ON p.pubname = t.pubname JOIN pg_namespace n ON n.nspname = t.schemaname
    JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = t.tablename
  GROUP BY 1, 2, 3, 4, 5, 6),
parts(root, oid, link) AS (
  SELECT oid, oid, '' FROM published
  UNION ALL SELECT root, c.oid, i.xmin::text FROM parts JOIN pg_inherits i ON i.inhparent = parts.oid
    JOIN pg_class c ON c.oid = i.inhrelid AND c.relispartition),
storage AS (
  SELECT root, string_agg(concat_ws(':', c.oid, c.relfilenode, link), ',' ORDER BY c.oid) AS files,
    bool_or(c.relfilenode <> coalesce(pg_relation_filenode(c.oid), 0)) AS is_rewritten,
    string_agg(concat_ws(':', c.oid, c.relfilenode, link), ',') FILTER (WHERE c.oid <> root AND c.relfilenode IN (0, c.oid) AND EXISTS (
      SELECT FROM pg_attribute a, pg_attribute s WHERE a.attrelid = c.oid AND a.attinhcount > 0 AND s.attrelid = c.oid
        AND s.attnum = -1 AND a.xmin = s.xmin AND a.cmin = s.cmin)) AS born,
    max(nullif(c.reltoastrelid, 0)) FILTER (WHERE c.oid = root) AS toast, max(c.relnatts) FILTER (WHERE c.oid = root) AS natts,
    bool_or(c.oid = root AND EXISTS (SELECT FROM pg_index JOIN pg_class x ON x.oid = indexrelid
      WHERE indrelid = c.oid AND x.relfilenode::bigint = c.relfilenode::bigint + 1)) AS is_truncated
  FROM parts JOIN pg_class c ON c.oid = parts.oid GROUP BY root),
initial AS MATERIALIZED (
  SELECT root, attname, max(array_to_string(attmissingval, '')) AS value FROM parts JOIN pg_attribute ON attrelid = parts.oid
  WHERE atthasmissing GROUP BY 1, 2),
bases(oid, base, modifier) AS (
  SELECT oid, typbasetype, typtypmod FROM pg_type WHERE typtype = 'd' AND oid IN (
    SELECT atttypid FROM pg_attribute JOIN published ON attrelid = published.oid)
  UNION ALL SELECT b.oid, t.typbasetype, greatest(b.modifier, t.typtypmod) FROM bases b JOIN pg_type t ON t.oid = b.base
    WHERE t.typtype = 'd'),
inner_types(root, oid) AS (
  SELECT oid, oid FROM unnest(ARRAY(SELECT DISTINCT atttypid FROM pg_attribute JOIN published ON attrelid = published.oid)) oid
  UNION SELECT root, part FROM inner_types u, unnest(ARRAY(
    SELECT refobjid FROM pg_depend WHERE classid = 'pg_type'::regclass AND objid = u.oid AND refclassid = classid
    UNION ALL SELECT atttypid FROM pg_type t JOIN pg_attribute ON attrelid = t.typrelid WHERE t.oid = u.oid)) part),
forms AS MATERIALIZED (
  SELECT root, string_agg(item, ',' ORDER BY item) AS items FROM inner_types u, unnest(ARRAY(
    SELECT concat_ws(':', oid, xmin) FROM pg_enum WHERE enumtypid = u.oid
    UNION ALL SELECT concat_ws(':', u.oid, attnum, atttypid) FROM pg_type t JOIN pg_attribute ON attrelid = t.typrelid
      WHERE t.oid = u.oid)) item GROUP BY root)
SELECT p.oid, p.schemaname, p.tablename, p.relkind, p.relispartition, p.relreplident, p.filter, p.is_complete, p.needs_identity,
  p.memberships, s.is_rewritten,
  a.attname, a.attnum, a.atttypid, a.atttypmod, format_type(y.oid, coalesce(b.modifier, a.atttypmod)), a.attgenerated <> '',
  a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1]), i.indnkeyatts, f.items,
  s.files, s.born, s.toast, s.natts, s.is_truncated, a.xmin, v.value IS NOT NULL, v.value,
  CASE y.typtype WHEN 'e' THEN to_json(ARRAY[(SELECT nspname FROM pg_namespace WHERE oid = y.typnamespace), y.typname] ||
    ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = y.oid ORDER BY enumsortorder)) END
FROM published p JOIN storage s ON s.root = p.oid
  LEFT JOIN pg_attribute a ON a.attrelid = p.oid AND a.attnum > 0 AND NOT a.attisdropped AND (p.names IS NULL OR a.attname = ANY (p.names))
  LEFT JOIN bases b ON b.oid = a.atttypid AND b.base NOT IN (SELECT oid FROM pg_type WHERE typtype = 'd')
  LEFT JOIN pg_type y ON y.oid = coalesce(b.base, a.atttypid)
  LEFT JOIN initial v ON v.root = p.oid AND v.attname = a.attname
  LEFT JOIN forms f ON f.root = a.atttypid
  LEFT JOIN pg_index i ON i.indrelid = p.oid AND i.indimmediate AND i.indisvalid
    AND CASE p.relreplident WHEN 'i' THEN i.indisreplident WHEN 'n' THEN false ELSE i.indisprimary END
WHERE p.oid NOT IN (SELECT oid FROM parts WHERE oid <> root)
ORDER BY p.oid, a.attnum)sql";

enum PublishedField : uint8_t {
  kOid,
  kSchema,
  kName,
  kRelationKind,
  kIsPartition,
  kIdentity,
  kFilter,
  kIsComplete,
  kNeedsIdentity,
  kMemberships,
  kIsRewritten,
  kColumnName,
  kColumnNumber,
  kTypeOid,
  kModifier,
  kTypeName,
  kIsGenerated,
  kIsKey,
  kKeySize,
  kTypeForm,
  kFiles,
  kBornPartitions,
  kToast,
  kAttributes,
  kIsTruncated,
  kColumnVersion,
  kHasInitialValue,
  kInitialValue,
  kEnum
};

std::string QueryOfPublishedColumns(const std::string& names, int server_version) {
  const bool has_filters = server_version >= kVersionWithRowFilters;
  return "WITH RECURSIVE chosen AS (SELECT xmin, * FROM pg_publication WHERE pubname IN (" + names + ")), listed AS (SELECT *" +
         (has_filters ? "" : ", NULL::name[] AS attnames, NULL::text AS rowfilter") +
         " FROM pg_publication_tables WHERE pubname IN (" + names + ")), schemas AS (" +
         (has_filters ? "TABLE pg_publication_namespace" : "SELECT 0::oid AS oid, 0::oid AS pnpubid, 0::oid AS pnnspid") + ")," +
         kPublishedColumnsQuery;
}

int64_t NumberOf(const std::string& text) { return std::strtoll(text.c_str(), nullptr, 10); }

// FNV-1a, with the end of each text as a byte of its own.
std::string DigestOfTexts(const std::vector<std::string>& texts) {
  uint64_t digest = 0xCBF29CE484222325;
  for (const std::string& text : texts) {
    for (const char c : std::string_view(text.c_str(), text.size() + 1))
      digest = (digest ^ static_cast<uint8_t>(c)) * 0x100000001B3;
  }
  return std::to_string(digest);
}

Result<SourceColumn> ColumnOfRow(const std::vector<std::string>& row) {
  SourceColumn column{row[kColumnName], MapPostgresType(row[kTypeName]), NumberOf(row[kColumnNumber])};
  if (row[kEnum].empty()) return column;
  boost::system::error_code error;
  const auto names = boost::json::try_value_to<std::vector<std::string>>(boost::json::parse(row[kEnum], error));
  if (!names || names->size() < 2) return Corruption("PostgreSQL has not sent the labels of the column " + column.name);
  column.enum_type = {names->at(0), names->at(1)};
  column.labels.assign(names->begin() + 2, names->end());
  return column;
}

// `rows` are those of the columns that the log has.
TableRevision RevisionOfRows(const std::vector<std::string>& first, const PostgresSession::Rows& rows,
                             const std::vector<size_t>& key, const std::string& system_id) {
  TableRevision revision{.files = first[kFiles],
                         .toast = first[kToast],
                         .born_partitions = first[kBornPartitions],
                         .is_truncated = first[kIsTruncated] == "t"};
  std::vector<std::string> all{system_id, first[kMemberships] + " " + first[kFiles], first[kFilter]}, versions;
  std::vector<std::string> fixed{system_id, first[kOid], first[kMemberships], first[kFilter]};
  std::set<int64_t> unsent;
  for (int64_t number = std::min(NumberOf(first[kAttributes]), kMaxColumnsOfPostgres); number > 0; --number)
    unsent.insert(number);
  for (const std::vector<std::string>& row : rows) {
    for (const size_t field : {kColumnName, kColumnNumber, kTypeOid, kModifier, kTypeForm}) all.push_back(row[field]);
    unsent.erase(NumberOf(row[kColumnNumber]));
    versions.push_back(row[kColumnVersion] + row[kEnum]);
    const bool is_enum = !row[kEnum].empty();
    revision.columns += row[kColumnNumber] + ":" + row[kTypeOid] +
                        (is_enum || row[kTypeForm].empty() ? "" : ":" + DigestOfTexts({row[kTypeForm]})) + ",";
    if (is_enum) revision.labels += row[kTypeForm] + ",";
    if (row[kHasInitialValue] == "t")
      revision.has_storable_initial_values &= FitsColumn(MapPostgresType(row[kTypeName]), row[kInitialValue]);
  }
  for (const size_t column : key) {
    all.push_back(std::to_string(column));
    fixed.push_back(std::to_string(column));
  }
  for (const int64_t number : unsent) fixed.push_back("without " + std::to_string(number));
  revision.digest = DigestOfTexts(all);
  revision.fixed = DigestOfTexts(fixed);
  revision.column_versions = DigestOfTexts(versions);
  return revision;
}

// `rows` are those of one table. From version 18 on, they have a generated column only if it is published.
Result<PublishedTable> TableOfRows(std::span<const std::vector<std::string>> rows, const std::string& system_id, int version) {
  const std::vector<std::string>& first = rows.front();
  PublishedTable published{.table = {.name = {first[kSchema], first[kName]}},
                           .row_filter = first[kFilter],
                           .is_partitioned = first[kRelationKind] == "p",
                           .is_rewritten = first[kIsRewritten] == "t",
                           .provenance = {system_id + " " + first[kOid], first[kIsComplete] != "t"}};
  const auto warn = [&](const std::string& text) { published.warning += (published.warning.empty() ? "" : "; ") + text; };
  const bool is_full = first[kIdentity] == "f";
  for (const std::string_view file : text::Split(first[kFiles], ','))
    published.parts.insert(static_cast<uint32_t>(NumberOf(std::string(file))));
  PostgresSession::Rows sent;
  for (const std::vector<std::string>& row : rows) {
    const bool is_left_out = row[kIsGenerated] == "t" && version < kPostgres18;
    if (is_left_out) warn("PostgreSQL does not send the generated column \"" + row[kColumnName] + "\"");
    if (is_left_out || row[kColumnName].empty()) continue;
    sent.push_back(row);
    if (row[kHasInitialValue] == "t") published.initial_values[row[kColumnName]] = row[kInitialValue];
    const bool is_key = row[kIsKey] == "t";
    if (is_key) published.table.key.push_back(published.table.columns.size());
    TUSK_ASSIGN(published.table.columns.emplace_back(), ColumnOfRow(row));
    published.logged_columns.push_back({row[kColumnName], static_cast<uint32_t>(NumberOf(row[kTypeOid])),
                                        static_cast<int32_t>(NumberOf(row[kModifier])), is_key || is_full});
  }
  if (std::ssize(published.table.key) != NumberOf(first[kKeySize])) published.table.key.clear();
  published.revision = RevisionOfRows(first, sent, published.table.key, system_id);
  const bool lacks_identity = published.table.key.empty() && !is_full && first[kNeedsIdentity] == "t";
  if (lacks_identity && published.is_partitioned)
    warn("the table has no key, so an update or deletion fails or stops its copy; add a primary key or REPLICA IDENTITY FULL");
  if (lacks_identity && !published.is_partitioned)
    warn("the table has no key, so PostgreSQL refuses its updates and deletions; add a primary key or REPLICA IDENTITY FULL");
  if (first[kIsPartition] == "t") warn("this partition becomes a table of its own, unless publish_via_partition_root is set");
  return published;
}

}  // namespace

Result<PublishedTables> ReadPublishedTables(PostgresSession& session, const std::vector<std::string>& publications) {
  std::string names;
  for (const std::string& name : publications) names += (names.empty() ? "" : ", ") + text::QuoteSqlString(name);
  TUSK_ASSIGN(const auto existing, session.Query("SELECT pubname, system_identifier, EXISTS (TABLE pg_prepared_statements) "
                                                 "FROM pg_publication, pg_control_system()"));
  for (const std::string& name : publications) {
    if (std::ranges::none_of(existing, [&name](const auto& row) { return row[0] == name; }))
      return FailedPrecondition("publication \"" + name + "\" does not exist at the source; create it with CREATE PUBLICATION");
  }
  const int version = PQserverVersion(session.connection().handle());
  if (existing.at(0)[2] != "t") {
    TUSK_TRY(session.Query("PREPARE published_columns AS " + QueryOfPublishedColumns(names, version)).status());
  }
  TUSK_ASSIGN(const auto rows, session.Query("EXECUTE published_columns", PostgresSession::Wait::kPatiently));
  PublishedTables tables;
  for (auto begin = rows.begin(); begin != rows.end();) {
    const auto end = std::find_if(begin, rows.end(), [&begin](const auto& row) { return row[kOid] != (*begin)[kOid]; });
    TUSK_ASSIGN(tables[static_cast<uint32_t>(NumberOf((*begin)[kOid]))], TableOfRows({begin, end}, existing.front()[1], version));
    begin = end;
  }
  return tables;
}

}  // namespace tusk::databases::capture
