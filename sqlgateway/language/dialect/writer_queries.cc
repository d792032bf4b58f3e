#include "sqlgateway/language/dialect/query_extensions.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

std::string_view SetOperationWord(PgQuery__SetOperation operation) {
  switch (operation) {
    case PG_QUERY__SET_OPERATION__SETOP_INTERSECT: return " INTERSECT ";
    case PG_QUERY__SET_OPERATION__SETOP_EXCEPT: return " EXCEPT ";
    default: return " UNION ";
  }
}

}  // namespace

void Writer::Query(const Node& query) {
  if (WriteReplacement(query)) return;
  if (query.node_case != PG_QUERY__NODE__NODE_SELECT_STMT) {
    context_->RefuseFeature("INSERT, UPDATE, DELETE and MERGE inside another statement are not supported; send them one by one");
    return;
  }
  Query(*query.select_stmt);
}

void Writer::With(const PgQuery__WithClause* with) {
  if (with == nullptr) return;
  *this << (with->recursive ? "WITH RECURSIVE " : "WITH ");
  ListOf(List(with->n_ctes, with->ctes), [this](const Node& node) {
    const PgQuery__CommonTableExpr& table = *node.common_table_expr;
    *this << Identifier(table.ctename);
    if (table.n_aliascolnames > 0) {
      *this << "(";
      ListOf(List(table.n_aliascolnames, table.aliascolnames),
             [this](const Node& name) { *this << Identifier(StringOf(&name)); });
      *this << ")";
    }
    *this << " AS ";
    if (table.ctematerialized == PG_QUERY__CTEMATERIALIZE__CTEMaterializeAlways) *this << "MATERIALIZED ";
    if (table.ctematerialized == PG_QUERY__CTEMATERIALIZE__CTEMaterializeNever) *this << "NOT MATERIALIZED ";
    *this << "(";
    if (table.ctequery->node_case == PG_QUERY__NODE__NODE_SELECT_STMT) {
      Query(*table.ctequery);
    } else {
      context_->RefuseFeature("WITH clause containing a data-modifying statement must be at the top level", table.location);
    }
    *this << ")";
    if (table.search_clause != nullptr || table.cycle_clause != nullptr) {
      context_->RefuseFeature("SEARCH and CYCLE are not supported; keep a path or a depth in a column of the recursive query",
                              table.location);
    }
  });
  *this << " ";
}

void Writer::Query(const PgQuery__SelectStmt& select) {
  if (select.into_clause != nullptr) context_->RefuseFeature("views must not contain SELECT INTO");
  With(select.with_clause);
  if (select.op != PG_QUERY__SET_OPERATION__SETOP_NONE) {
    // A side with clauses of its own, or with another operation, stands in parentheses.
    const auto side = [this](const PgQuery__SelectStmt& part) {
      const bool plain = part.op == PG_QUERY__SET_OPERATION__SETOP_NONE && part.n_sort_clause == 0 &&
                         part.limit_count == nullptr && part.limit_offset == nullptr && part.with_clause == nullptr &&
                         part.n_locking_clause == 0;
      if (!plain) *this << "(";
      Query(part);
      if (!plain) *this << ")";
    };
    side(*select.larg);
    *this << SetOperationWord(select.op) << (select.all ? "ALL " : "");
    side(*select.rarg);
  } else if (select.n_values_lists > 0) {
    Values(select);
  } else {
    SelectBody(select);
  }
  if (select.n_sort_clause > 0) {
    *this << " ORDER BY ";
    Sort(List(select.n_sort_clause, select.sort_clause));
  }
  Limit(select);
  for (const Node* node : List(select.n_locking_clause, select.locking_clause)) {
    const PgQuery__LockingClause& lock = *node->locking_clause;
    switch (lock.strength) {
      case PG_QUERY__LOCK_CLAUSE_STRENGTH__LCS_FORKEYSHARE: *this << " FOR KEY SHARE"; break;
      case PG_QUERY__LOCK_CLAUSE_STRENGTH__LCS_FORSHARE: *this << " FOR SHARE"; break;
      case PG_QUERY__LOCK_CLAUSE_STRENGTH__LCS_FORNOKEYUPDATE: *this << " FOR NO KEY UPDATE"; break;
      default: *this << " FOR UPDATE"; break;
    }
    if (lock.n_locked_rels > 0) {
      *this << " OF ";
      ListOf(List(lock.n_locked_rels, lock.locked_rels), [this](const Node& table) { Table(*table.range_var); });
    }
    if (lock.wait_policy == PG_QUERY__LOCK_WAIT_POLICY__LockWaitSkip) *this << " SKIP LOCKED";
    if (lock.wait_policy == PG_QUERY__LOCK_WAIT_POLICY__LockWaitError) *this << " NOWAIT";
  }
}

void Writer::SelectBody(const PgQuery__SelectStmt& select) {
  *this << "SELECT";
  if (select.n_distinct_clause > 0) {
    *this << " DISTINCT";
    // DISTINCT without ON is a list of one nothing.
    if (select.distinct_clause[0]->node_case != PG_QUERY__NODE__NODE__NOT_SET) {
      *this << " ON (";
      Expressions(List(select.n_distinct_clause, select.distinct_clause));
      *this << ")";
    }
  }
  if (select.n_target_list > 0) {
    *this << " ";
    Targets(List(select.n_target_list, select.target_list));
  }
  if (select.n_from_clause > 0) {
    *this << " FROM ";
    From(List(select.n_from_clause, select.from_clause));
  }
  if (select.where_clause != nullptr) {
    *this << " WHERE ";
    Expression(*select.where_clause);
  }
  if (select.n_group_clause > 0) {
    *this << (select.group_distinct ? " GROUP BY DISTINCT " : " GROUP BY ");
    ListOf(List(select.n_group_clause, select.group_clause), [this](const Node& item) { Group(item); });
  }
  if (select.having_clause != nullptr) {
    *this << " HAVING ";
    Expression(*select.having_clause);
  }
  if (!NamedWindowsOf(select).empty()) {
    *this << " WINDOW ";
    ListOf(NamedWindowsOf(select), [this](const Node& window) {
      *this << Identifier(window.window_def->name) << " AS ";
      WindowSpecification(*window.window_def);
    });
  }
  if (const Node* const condition = QualifyOf(select)) {
    // PostgreSQL's grammar takes GROUP BY ALL QUALIFY (...) for the call of a function.
    const bool groups_by_all = select.n_group_clause == 1 && IsAllColumns(*select.group_clause[0]);
    *this << (groups_by_all ? " QUALIFY true AND " : " QUALIFY ");
    Expression(*condition);
  }
}

void Writer::Values(const PgQuery__SelectStmt& select) {
  *this << "VALUES ";
  Expressions(List(select.n_values_lists, select.values_lists));
}

void Writer::Targets(Nodes targets) {
  ListOf(targets, [this](const Node& node) { Target(*node.res_target); });
}

void Writer::Target(const PgQuery__ResTarget& target) {
  Expression(*target.val);
  if (target.name[0] != '\0') *this << " AS " << Identifier(target.name);
}

void Writer::Key(const Node& key) {
  if (!IsAllColumns(key)) return Expression(key);
  *this << "ALL";
}

void Writer::Group(const Node& item) {
  if (item.node_case != PG_QUERY__NODE__NODE_GROUPING_SET) return Key(item);
  const PgQuery__GroupingSet& set = *item.grouping_set;
  switch (set.kind) {
    case PG_QUERY__GROUPING_SET_KIND__GROUPING_SET_ROLLUP: *this << "ROLLUP "; break;
    case PG_QUERY__GROUPING_SET_KIND__GROUPING_SET_CUBE: *this << "CUBE "; break;
    case PG_QUERY__GROUPING_SET_KIND__GROUPING_SET_SETS: *this << "GROUPING SETS "; break;
    default: break;
  }
  *this << "(";
  Expressions(List(set.n_content, set.content));
  *this << ")";
}

void Writer::Sort(Nodes items) {
  ListOf(items, [this](const Node& item) {
    const PgQuery__SortBy& sort = *item.sort_by;
    Key(*sort.node);
    switch (sort.sortby_dir) {
      case PG_QUERY__SORT_BY_DIR__SORTBY_ASC: *this << " ASC"; break;
      case PG_QUERY__SORT_BY_DIR__SORTBY_DESC: *this << " DESC"; break;
      case PG_QUERY__SORT_BY_DIR__SORTBY_USING: *this << " USING " << SystemNameOf(List(sort.n_use_op, sort.use_op)).name; break;
      default: break;
    }
    if (sort.sortby_nulls == PG_QUERY__SORT_BY_NULLS__SORTBY_NULLS_FIRST) *this << " NULLS FIRST";
    if (sort.sortby_nulls == PG_QUERY__SORT_BY_NULLS__SORTBY_NULLS_LAST) *this << " NULLS LAST";
  });
}

void Writer::Limit(const PgQuery__SelectStmt& select) {
  const bool ties = select.limit_option == PG_QUERY__LIMIT_OPTION__LIMIT_OPTION_WITH_TIES;
  if (select.limit_offset != nullptr) {
    *this << " OFFSET ";
    Operand(*select.limit_offset);
    if (ties) *this << " ROWS";
  }
  if (select.limit_count == nullptr) return;
  if (!ties) {
    *this << " LIMIT ";
    Operand(*select.limit_count);
  } else {
    *this << " FETCH FIRST ";
    Operand(*select.limit_count);
    *this << " ROWS WITH TIES";
  }
}

void Writer::WindowSpecification(const PgQuery__WindowDef& window) {
  // FRAMEOPTION_ of PostgreSQL's parsenodes.h.
  constexpr int kNonDefault = 0x1, kRange = 0x2, kRows = 0x4, kBetween = 0x10, kStartUnboundedPreceding = 0x20,
                kEndUnboundedFollowing = 0x100, kStartCurrent = 0x200, kEndCurrent = 0x400, kStartPreceding = 0x800,
                kEndPreceding = 0x1000, kStartFollowing = 0x2000, kExcludeCurrent = 0x8000, kExcludeGroup = 0x10000,
                kExcludeTies = 0x20000;
  std::string_view space;
  const auto part = [&](std::string_view text) { *this << std::exchange(space, " ") << text; };
  *this << "(";
  if (window.refname[0] != '\0') part(Identifier(window.refname));
  if (window.n_partition_clause > 0) {
    part("PARTITION BY ");
    Expressions(List(window.n_partition_clause, window.partition_clause));
  }
  if (window.n_order_clause > 0) {
    part("ORDER BY ");
    Sort(List(window.n_order_clause, window.order_clause));
  }
  if (const int options = window.frame_options; (options & kNonDefault) != 0) {
    part((options & kRange) != 0 ? "RANGE " : (options & kRows) != 0 ? "ROWS " : "GROUPS ");
    if ((options & kBetween) != 0) *this << "BETWEEN ";
    if ((options & kStartUnboundedPreceding) != 0) {
      *this << "UNBOUNDED PRECEDING";
    } else if ((options & kStartCurrent) != 0) {
      *this << "CURRENT ROW";
    } else if (window.start_offset != nullptr) {
      Operand(*window.start_offset);
      *this << ((options & kStartPreceding) != 0 ? " PRECEDING" : (options & kStartFollowing) != 0 ? " FOLLOWING" : "");
    }
    if ((options & kBetween) != 0) {
      *this << " AND ";
      if ((options & kEndUnboundedFollowing) != 0) {
        *this << "UNBOUNDED FOLLOWING";
      } else if ((options & kEndCurrent) != 0) {
        *this << "CURRENT ROW";
      } else if (window.end_offset != nullptr) {
        Operand(*window.end_offset);
        *this << ((options & kEndPreceding) != 0 ? " PRECEDING" : " FOLLOWING");
      }
    }
    if ((options & kExcludeCurrent) != 0) *this << " EXCLUDE CURRENT ROW";
    if ((options & kExcludeGroup) != 0) *this << " EXCLUDE GROUP";
    if ((options & kExcludeTies) != 0) *this << " EXCLUDE TIES";
  }
  *this << ")";
}

}  // namespace tusk::sql::dialect
