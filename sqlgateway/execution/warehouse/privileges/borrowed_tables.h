// Lets a grantee change a table without any write access to its files.
//
// The worker checks the privilege, and then reads and writes that table's directory, and nothing else, with the rights of its
// owner. The engine keeps the user's rights, so expressions, file functions and paths in a statement gain nothing. It reaches the
// table only under a name that nobody can guess, and that ends with the statement.
//
// The owner of a directory above the table can put anything in its place, and so can others after a DROP. So the owner's files are
// anchored at the directory whose privileges were read (dfs/client/anchor.h), and AccessControl asks only about that directory.
//
// Errors: 42501; those of the file system.
// Thread: one.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/warehouse/privileges/access_control.h"

namespace tusk::sql::warehouse {

// Returns the owner whose rights `user`, who is the user of `files`, needs to change the object, if the user holds all wanted
// privileges on a table, or one of them on a sequence. Returns nothing if the user can write its directory. Thread: any.
Result<std::optional<Lender>> FindLender(dfs::FileSystem& files, const std::string& user, const FilesOfUser& files_of,
                                         const std::string& warehouse, const Securable& object, catalog::Privileges wanted);

// For a statement that can only use the user's own rights to the files in `folder`. `remedy` says what a grantee can do instead.
Status RequireWriteAccess(dfs::FileSystem& files, const std::string& folder, const std::string& remedy);

class BorrowedTables {
 public:
  BorrowedTables(engine::Engine& engine, catalog::Catalog& catalog, Transaction& transaction, FilesOfUser files_of);
  BorrowedTables(const BorrowedTables&) = delete;
  ~BorrowedTables();

  // Makes Catalog::FilesOfTable return the owner's files until the transaction ends, if the user needs them.
  Status Borrow(const Securable& table, const std::string& user, catalog::Privileges wanted);
  // The same without any privilege, for a change whose content the user does not choose (views_of_others.h).
  Status BorrowFrom(const Lender& lender, const std::string& folder);
  // Returns the files with which the user changes a sequence.
  Result<std::shared_ptr<dfs::FileSystem>> FilesOfSequence(const Securable& sequence, const std::string& user,
                                                           catalog::Privileges wanted);

  // Returns null unless the table is borrowed.
  std::shared_ptr<dfs::FileSystem> FilesOf(const std::string& folder) const;
  // Returns what stands before the table's paths for the engine, which is `otherwise` unless it is borrowed.
  std::string SourceOf(const std::string& folder, std::string_view otherwise = "dfs://");
  // Whether the statement at hand has used such a source, which the tasks of a job cannot.
  bool has_loans() const { return !loans_.empty(); }
  void EndLoans() { loans_.clear(); }

 private:
  engine::Engine& engine_;
  catalog::Catalog& catalog_;
  Transaction& transaction_;
  const FilesOfUser files_of_;
  std::map<std::string, std::shared_ptr<const std::string>> loans_;  // by folder
};

}  // namespace tusk::sql::warehouse
