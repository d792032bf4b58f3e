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
    for (const char* name : {"PGHOST", "PGHOSTADDR", "PGPORT", "PGUSER", "PGSERVICE"}) ::unsetenv(name);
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

}  // namespace
}  // namespace tusk::sql::shell
