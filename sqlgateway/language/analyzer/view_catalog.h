// What a catalog implements besides Catalog if it can find relations with the rights of a view's owner.
//
// As in PostgreSQL, those rights are only for the view's own text. The body of a function, a default or the check of a domain
// does not get them, because another user may have written it.
// Thread: one.
#pragma once

namespace tusk::sql::analyzer {

class ViewCatalog {
 public:
  virtual ~ViewCatalog() = default;

  // Between these calls, which nest, relations are found with the rights of the statement's user alone.
  virtual void EnterStoredText() = 0;
  virtual void LeaveStoredText() = 0;
};

}  // namespace tusk::sql::analyzer
