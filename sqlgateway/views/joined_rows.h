// Applies the `rows` of a plan to the inputs of one micro-batch. Of a large input, it reads only the rows that can have a partner.
//
// Errors: SQL errors. Thread: that of the ViewQueries.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/row_lookup.h"
#include "sqlgateway/views/view_input.h"
#include "sqlgateway/views/view_queries.h"

namespace tusk::sql::views {

struct Difference {
  std::optional<Relation> added{}, removed{};
};

class JoinedRows {
 public:
  JoinedRows(ViewQueries& queries, RowLookup& lookup, const StepPlan& plan, const std::vector<InputRows>& sources)
      : queries_(queries), lookup_(lookup), plan_(plan), sources_(sources) {}

  const std::vector<InputRows>& sources() const { return sources_; }
  const InputRows& InputOf(size_t occurrence) const { return sources_[plan_.occurrences[occurrence].source]; }
  void BindOccurrence(size_t occurrence, const std::string& rows);

  Result<Relation> All();
  // Returns at least the rows that have these keys of the state. `keys` is a FROM item with a column for each of them.
  Result<Relation> OfKeys(const std::string& keys);
  Result<Difference> Change();

 private:
  // For each occurrence, the version of its input, and the part of it that is needed. An empty text stands for all of it.
  struct Term {
    std::vector<const InputVersion*> versions{};
    std::vector<std::string> parts{};
  };

  // The occurrences before `changed` have their new rows, and the others their old ones.
  Term TermAt(size_t changed) const;
  Result<std::string> RowsWithKeys(const InputVersion& version, const std::vector<LookupKey>& keys, const std::string& from);
  Status NarrowPartners(Term* term);
  Status AddTerm(const std::string& text, Term term, std::optional<Relation>* sum);
  Result<Difference> ChangeByClock();
  Status AddTermsOfNullableSide(size_t changed, Difference* sum);
  Status AddTermsOfFullJoin(size_t changed, Difference* sum);

  ViewQueries& queries_;
  RowLookup& lookup_;
  const StepPlan& plan_;
  const std::vector<InputRows>& sources_;
};

}  // namespace tusk::sql::views
