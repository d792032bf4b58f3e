#include "sqlgateway/tools/shell/connection.h"

#include <gtest/gtest.h>

#include <cstdlib>

#include "common/base/login_name.h"

namespace tusk::sql::shell {
namespace {

// What libpq makes of the parameters: the last one counts.
std::string ValueOf(const Parameters& parameters, std::string_view keyword) {
  std::string value;
  for (const auto& [name, text] : parameters) {
    if (name == keyword) value = text;
  }
  return value;
}

class ConnectionParameters : public testing::Test {
 protected:
  void SetUp() override {
    for (const char* name : {"PGHOST", "PGHOSTADDR", "PGPORT", "PGUSER", "PGSERVICE", "PGOPTIONS"}) ::unsetenv(name);
  }
};

TEST_F(ConnectionParameters, ComeFromTheConfigurationAndTheLoginName) {
  const Parameters parameters = ParametersOf(Target{.address = "10.0.0.7:5433"});
  EXPECT_EQ(ValueOf(parameters, "host"), "10.0.0.7");
  EXPECT_EQ(ValueOf(parameters, "port"), "5433");
  EXPECT_EQ(ValueOf(parameters, "user"), LoginName());
}

TEST_F(ConnectionParameters, LeaveToLibpqWhatItsVariablesSay) {
  ::setenv("PGHOST", "elsewhere", 1);
  ::setenv("PGUSER", "ann", 1);
  const Parameters parameters = ParametersOf(Target{.address = "10.0.0.7:5433"});
  EXPECT_EQ(ValueOf(parameters, "host"), "");
  EXPECT_EQ(ValueOf(parameters, "port"), "5433");
  EXPECT_EQ(ValueOf(parameters, "user"), "");
  EXPECT_EQ(ValueOf(ParametersOf(Target{.host = "here", .address = "10.0.0.7:5433"}), "host"), "here");
}

TEST_F(ConnectionParameters, CarryTheUmaskBeforeTheUsersOwnOptions) {
  EXPECT_EQ(ValueOf(ParametersOf(Target{.address = "10.0.0.7:5433", .umask = 022}), "options"), "-c tusk.umask=022");
  EXPECT_EQ(ValueOf(ParametersOf(Target{.host = "pooler", .umask = 022}), "options"), "");
  ::setenv("PGOPTIONS", "-c search_path=sales", 1);
  EXPECT_EQ(ValueOf(ParametersOf(Target{.host = "pooler", .umask = 077}), "options"), "-c tusk.umask=077 -c search_path=sales");
  ::unsetenv("PGOPTIONS");
}

// libpq refuses this sslmode before it opens a socket.
TEST_F(ConnectionParameters, CanHideTheAccountsPasswordButKeepTheUsers) {
  ::setenv("PGPASSWORD", "of the account", 1);
  for (const std::string password : {"", "of the user"}) {
    Parameters parameters{{"password", password}, {"sslmode", "unknown"}};
    pq::IgnoreAccountCredentials(&parameters);
    const auto connection = pq::Connect(parameters, pq::Dbname::kNameOnly);
    EXPECT_EQ(PQpass(connection.value().get()), password.empty() ? "none" : password);
    EXPECT_FALSE(pq::IsConnected(connection->get()));
    EXPECT_EQ(pq::ErrorMessage(connection->get()), "invalid sslmode value: \"unknown\"");
  }
  ::unsetenv("PGPASSWORD");
}

TEST(LoadedLibpq, AgreesWithTheHeaderOnWhatHasFailed) {
  for (const ExecStatusType status :
       {PGRES_COMMAND_OK, PGRES_TUPLES_OK, PGRES_COPY_IN, PGRES_COPY_BOTH, PGRES_BAD_RESPONSE, PGRES_FATAL_ERROR}) {
    const ResultPointer result(PQmakeEmptyPGresult(nullptr, status));
    EXPECT_EQ(pq::HasFailed(result.get()), status == PGRES_BAD_RESPONSE || status == PGRES_FATAL_ERROR);
  }
  EXPECT_TRUE(pq::HasFailed(nullptr));
  EXPECT_EQ(pq::DiagnosticsOf(nullptr).sqlstate, "");
}

}  // namespace
}  // namespace tusk::sql::shell
