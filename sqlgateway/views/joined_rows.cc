#include "sqlgateway/views/joined_rows.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"

namespace tusk::sql::views {
namespace {

// In a join, NULL has no partner.
std::string WithoutNullKeys(const std::string& rows, const PlannedJoin& join) {
  std::string select = "(SELECT * FROM " + rows + " WHERE true";
  for (const LookupKey& key : join.keys) select += " AND " + key.probe + " IS NOT NULL";
  return select + ")";
}

}  // namespace

void JoinedRows::BindOccurrence(size_t occurrence, const std::string& rows) {
  Relation relation = plan_.occurrences[occurrence].relation;
  relation.sql = rows;
  queries_.Bind(OccurrenceName(occurrence), std::move(relation));
}

JoinedRows::Term JoinedRows::TermAt(size_t changed) const {
  Term term{.parts = std::vector<std::string>(plan_.occurrences.size())};
  for (size_t i = 0; i < plan_.occurrences.size(); ++i)
    term.versions.push_back(i < changed ? &InputOf(i).after : &InputOf(i).before);
  return term;
}

Result<Relation> JoinedRows::All() {
  for (size_t i = 0; i < plan_.occurrences.size(); ++i) BindOccurrence(i, InputOf(i).after.rows);
  return queries_.Analyze(plan_.AllRows());
}

Result<Relation> JoinedRows::OfKeys(const std::string& keys) {
  const KeyedPlan& keyed = *plan_.keyed;
  std::optional<size_t> occurrence;
  std::vector<LookupKey> columns;
  for (size_t i = 0; i < keyed.keys.size(); ++i) {
    const std::optional<SourceColumn>& source = keyed.key_sources[i];
    if (!source || plan_.nullable.contains(source->occurrence) || occurrence.value_or(source->occurrence) != source->occurrence)
      continue;
    const std::optional<LookupKey> key = LookupKeyOf(source->column, keyed.ColumnNamed(keyed.keys[i]));
    if (!key) continue;
    occurrence = source->occurrence;
    columns.push_back(*key);
  }
  if (!occurrence) return All();
  Term term = TermAt(plan_.occurrences.size());
  TUSK_ASSIGN(term.parts[*occurrence], RowsWithKeys(*term.versions[*occurrence], columns, keys));
  std::optional<Relation> rows;
  TUSK_TRY(AddTerm(plan_.AllRows(), std::move(term), &rows));
  return std::move(*rows);
}

Result<Difference> JoinedRows::ChangeByClock() {
  Difference change;
  if (!plan_.reads_clock || !queries_.has_clock_moved()) return change;
  for (const auto& [text, rows] :
       {std::pair(&plan_.entering_rows, &change.added), std::pair(&plan_.leaving_rows, &change.removed)}) {
    TUSK_TRY(AddTerm(*text, TermAt(0), rows));
    TUSK_ASSIGN(*rows, queries_.UnlessEmpty(*rows));
  }
  return change;
}

// The clock and then the occurrences move from old to new in turn, and each move contributes its own terms.
Result<Difference> JoinedRows::Change() {
  TUSK_ASSIGN(Difference sum, ChangeByClock());
  for (size_t i = 0; i < plan_.occurrences.size(); ++i) {
    const InputRows& input = InputOf(i);
    if (plan_.nullable.contains(i)) {
      if (input.has_changed()) TUSK_TRY(plan_.is_full_join ? AddTermsOfFullJoin(i, &sum) : AddTermsOfNullableSide(i, &sum));
      continue;
    }
    for (const bool adds : {true, false}) {
      Term term = TermAt(i);
      term.parts[i] = adds ? input.added : input.removed;
      if (!term.parts[i].empty())
        TUSK_TRY(AddTerm(plan_.occurrences[i].changed_rows, std::move(term), adds ? &sum.added : &sum.removed));
    }
  }
  return sum;
}

// Only the preserved rows that match a changed row can have another result. Their old result goes, and their new one comes.
Status JoinedRows::AddTermsOfNullableSide(size_t changed, Difference* sum) {
  const InputRows& input = InputOf(changed);
  Term term = TermAt(changed);
  std::string affected = UnionOf(input.added, input.removed);
  const std::vector<const PlannedJoin*> path = plan_.PathToPreserved(changed);
  for (const PlannedJoin* join : path) {
    TUSK_ASSIGN(affected, RowsWithKeys(*term.versions[join->to], join->keys, WithoutNullKeys(affected, *join)));
  }
  term.parts[path.back()->to] = affected;
  const std::string& text = plan_.occurrences[path.back()->to].changed_rows;
  TUSK_TRY(AddTerm(text, term, &sum->removed));
  term.versions[changed] = &input.after;
  return AddTerm(text, std::move(term), &sum->added);
}

// The result for a key depends only on the rows of both sides that have it.
Status JoinedRows::AddTermsOfFullJoin(size_t changed, Difference* sum) {
  const InputRows& input = InputOf(changed);
  const PlannedJoin& join = *std::ranges::find(plan_.joins, changed, &PlannedJoin::from);
  const std::string affected = UnionOf(input.added, input.removed);
  std::vector<LookupKey> own_keys = join.keys;
  for (LookupKey& key : own_keys) key.value = key.probe;
  Term term = TermAt(changed);
  TUSK_ASSIGN(term.parts[join.to], RowsWithKeys(*term.versions[join.to], join.keys, WithoutNullKeys(affected, join)));
  TUSK_ASSIGN(term.parts[changed], RowsWithKeys(input.before, own_keys, affected));
  TUSK_TRY(AddTerm(plan_.rows, term, &sum->removed));
  TUSK_ASSIGN(term.parts[changed], RowsWithKeys(input.after, own_keys, affected));
  return AddTerm(plan_.rows, std::move(term), &sum->added);
}

Result<std::string> JoinedRows::RowsWithKeys(const InputVersion& version, const std::vector<LookupKey>& keys,
                                             const std::string& from) {
  TUSK_ASSIGN(const Probes probes, ProbesOf(queries_, keys, from));
  std::string rows = version.rows;
  if (const auto& table = version.table) {
    TUSK_ASSIGN(const std::string candidates, lookup_.Candidates(queries_, *table, table->snapshot->files, probes));
    rows = UnionOf(ShownRows(table->snapshot->metadata, candidates), version.unstored);
  }
  TUSK_ASSIGN(const KeptRows kept, queries_.Store("SELECT * FROM " + probes.Filter(rows)));
  return kept.from;
}

Status JoinedRows::NarrowPartners(Term* term) {
  const auto has_large_input = [&] {
    for (size_t i = 0; i < term->parts.size(); ++i) {
      const auto& table = term->versions[i]->table;
      if (term->parts[i].empty() && table && lookup_.HasLargeFile(*table->snapshot)) return true;
    }
    return false;
  };
  for (size_t i = 0; i < plan_.joins.size() && has_large_input();) {
    const PlannedJoin& join = plan_.joins[i++];
    if (join.is_to_preserved || term->parts[join.from].empty() || !term->parts[join.to].empty()) continue;
    TUSK_ASSIGN(term->parts[join.to],
                RowsWithKeys(*term->versions[join.to], join.keys, WithoutNullKeys(term->parts[join.from], join)));
    i = 0;
  }
  return OkStatus();
}

Status JoinedRows::AddTerm(const std::string& text, Term term, std::optional<Relation>* sum) {
  TUSK_TRY(NarrowPartners(&term));
  for (size_t i = 0; i < term.parts.size(); ++i)
    BindOccurrence(i, term.parts[i].empty() ? term.versions[i]->rows : term.parts[i]);
  TUSK_ASSIGN(Relation rows, queries_.Analyze(text));
  // The terms differ only in their filters, and therefore have the same columns.
  if (*sum) rows.sql = UnionOf((*sum)->sql, rows.sql);
  *sum = std::move(rows);
  return OkStatus();
}

}  // namespace tusk::sql::views
