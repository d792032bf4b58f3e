#include "cluster/backup/backups_flags.h"

#include "common/base/units.h"
#include "common/cli/command_line.h"

namespace tusk::cluster::backup {

std::optional<int> ParseBackupsFlags(const std::vector<std::string>& arguments, BackupsFlags* flags) {
  CLI::App app("Incremental backups of a whole cluster while it runs: files, tables, sorted tables, streams, flows and znodes.",
               "tusk backups");
  app.require_subcommand(1);
  const auto add_plain_verb = [&](const char* name, const char* help) {
    CLI::App* const verb = app.add_subcommand(name, help);
    verb->callback([flags, name] { flags->verb = name; });
    return verb;
  };
  const auto add_verb = [&](const char* name, const char* help) {
    CLI::App* const verb = add_plain_verb(name, help);
    verb->add_option("REPOSITORY", flags->repository,
                     "A local directory, or a URL with s3://, hdfs://, webhdfs:// or swebhdfs://")
        ->required();
    return verb;
  };
  CLI::App* const create =
      add_verb("create", "Takes a backup, and copies only what the repository lacks; exit code 5 if it lacks files");
  CLI::App* const list = add_verb("list", "Shows the backups");
  CLI::App* const files = add_verb("files", "Shows the files of a backup");
  CLI::App* const verify = add_verb("verify", "Reads every byte of a backup; exit code 4 if it is damaged");
  CLI::App* const restore =
      add_verb("restore", "Restores a new cluster, or one directory or table; exit code 5 if files are lost");
  CLI::App* const expire = add_verb("expire", "Deletes old backups, and the data that only they need");
  CLI::App* const run = add_plain_verb("run", "Takes a backup into backup.repository, and expires all but backup.keep");
  add_plain_verb("resume", "Ends a trial restore: resumes flows and subscriptions, and names the streams");
  for (CLI::App* verb : {create, list, files, verify, restore, expire, run}) {
    if (verb != list)
      verb->add_option("--key-file", flags->key_file, "The key of an encrypted repository; default: backup.key_file");
    verb->add_option("--token-file", flags->token_file, "The other cluster's delegation token, from `hdfs fetchdt FILE`");
    verb->add_option("--ca-file", flags->ca_file, "The certificates that verify swebhdfs://, as PEM; default: the system's");
  }
  for (CLI::App* verb : {list, files}) verb->add_flag("--json", flags->json, "For programs");
  files->add_option("--path", flags->path, "Only this file or directory");
  run->add_flag("--verify", flags->verifies, "Verify the new backup before any expires");
  for (CLI::App* verb : {create, restore}) {
    verb->add_option("PART", flags->parts, "Default: all")->check(CLI::IsMember({"files", "coordinator", "scheduler"}));
  }
  for (CLI::App* verb : {create, verify, restore, run}) {
    CLI::Option* const local =
        verb->add_flag("--local", flags->is_local, "Copy in this process; the default for a directory, and of verify");
    verb->add_flag("--job", flags->is_job, "Copy with a job; all nodes must reach the repository")->excludes(local);
    verb->add_option("--maps", flags->maps, "The most maps of the job")
        ->check(CLI::Range(1, 100'000))
        ->capture_default_str()
        ->needs("--job");
    verb->add_option("--queue", flags->queue, "The job's queue")->needs("--job");
  }
  for (CLI::App* verb : {files, verify, restore})
    verb->add_option("--backup", flags->backup, "Its id; default: the newest finished one");
  create->add_flag("--full", flags->is_full, "Copy everything, and rely on no earlier backup");
  create->add_flag("--new-cluster", flags->is_new_cluster,
                   "Add this cluster to a repository that has the backups of another one");
  restore->add_option("--path", flags->path, "Only this file or directory, into a running cluster")->excludes("PART");
  restore->add_option("--table", flags->table, "Only this SQL table: [SCHEMA.]NAME")->excludes("PART", "--path");
  restore->add_option("--to", flags->to, "Another path or name for it");
  restore->add_flag("--trial", flags->is_trial, "Keep flows, streams and subscriptions paused until `tusk backups resume`")
      ->excludes("--path", "--table");
  CLI::App* const choice = expire->add_option_group("Which")->require_option();
  choice->add_option("--keep", flags->keep, "Keep so many of the newest complete backups")->check(CLI::Range(1, 1'000'000));
  choice->add_option("--older-than", flags->older_than, "Keep those that are younger, such as 30d, and the newest one")
      ->type_name("DURATION")
      ->check([](const std::string& age) { return age.empty() ? std::string() : ParseDuration(age).status().message(); });
  CLI::Option* const one =
      choice->add_option("--backup", flags->backup, "Delete just this one")->excludes("--keep", "--older-than");
  expire->add_flag("--force", flags->is_forced, "Even if it is the last intact backup of its cluster")->needs(one);
  // An unset variable in a script must not turn into the default, which is everything.
  for (CLI::App* verb : {create, files, verify, restore, expire, run, choice}) {
    for (CLI::Option* option : verb->get_options())
      option->check([](const std::string& value) { return value.empty() ? "is empty" : ""; });
  }
  app.footer(
      "Examples:\n  tusk backups create s3://backups/production\n  tusk backups restore /backups --table orders --to old_orders\n"
      "  tusk backups expire /backups --keep 7");
  return cli::Parse(app, arguments);
}

}  // namespace tusk::cluster::backup
