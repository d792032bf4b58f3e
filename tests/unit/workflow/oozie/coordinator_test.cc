// The expected values are those of Oozie 5.2.1, except for the cleanup of a rerun, offsets and ends of periods, which are from its
// specification and source.
#include "tests/unit/workflow/oozie/oozie_rig.h"
#include "workflow/oozie/job_id.h"

namespace tusk::flow::oozie {
namespace {

using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;

constexpr const char *kLosAngeles = "America/Los_Angeles", *kDaily = "${coord:days(1)}", *kHourly = "${coord:hours(1)}";

class OozieCoordinator : public OozieRig {
 protected:
  // Its workflow's one command has `value` as its argument.
  std::string Xml(const std::string& frequency, const std::string& zone, const std::string& start, const std::string& end,
                  const std::string& parts = "", const std::string& value = "${coord:nominalTime()}") {
    source_.files["/app/workflow.xml"] = WorkflowXml(ShellXml("a", "echo", "end", "fail", "${v}"));
    return "<coordinator-app name='c' frequency='" + frequency + "' timezone='" + zone + "' start='2024-" + start +
           "Z' end='2024-" + end + "Z'>" + parts +
           "<action><workflow><app-path>hdfs://nn/app</app-path><configuration><property><name>v</name><value>" + value +
           "</value></property></configuration></workflow></action></coordinator-app>";
  }

  static std::string Data(const std::string& frequency, const std::string& first, const std::string& pattern,
                          const std::string& instances, const std::string& flag = "", const std::string& zone = "UTC") {
    return "<datasets><dataset name='d' frequency='" + frequency + "' initial-instance='2024-" + first + "Z' timezone='" + zone +
           "'><uri-template>/d/" + pattern + "</uri-template>" + flag +
           "</dataset></datasets><input-events><data-in name='in' dataset='d'>" + instances + "</data-in></input-events>";
  }
  static std::string Range(const std::string& first, const std::string& last) {
    return "<start-instance>${coord:" + first + "}</start-instance><end-instance>${coord:" + last + "}</end-instance>";
  }

  std::string Times(const std::string& frequency, const std::string& zone, const std::string& start, const std::string& end) {
    Submit(Xml(frequency, zone, start, end));
    std::string times;
    for (const auto& [time_s, run] : Runs()) times += (times.empty() ? "" : " ") + FormatOozieTime(time_s).substr(5, 11);
    return times;
  }

  void SubmitSixDays(const std::string& controls, const std::string& flag = "") {
    paths_ = {"/d/01/_SUCCESS", "/d/02/part", "/d/03/_SUCCESS", "/d/06/_SUCCESS"};
    Submit(Xml(kDaily, "UTC", "01-01T00:00", "01-07T00:00",
               "<controls>" + controls + "</controls>" +
                   Data(kDaily, "01-01T00:00", "${DAY}", "<instance>${coord:current(0)}</instance>", flag)));
  }

  std::vector<std::string> Awaited() const { return *scheduler_->Missing({"f", FirstRun().time_s}); }
};

TEST_F(OozieCoordinator, DaysFollowDaylightSavingButHoursAndMinutesDoNot) {
  EXPECT_EQ(Times(kDaily, kLosAngeles, "03-09T08:00", "03-12T07:00"), "03-09T08:00 03-10T08:00 03-11T07:00");
  EXPECT_EQ(Times("${coord:hours(24)}", kLosAngeles, "03-09T08:00", "03-12T07:00"), "03-09T08:00 03-10T08:00 03-11T08:00");
  EXPECT_EQ(Times("1440", kLosAngeles, "03-09T08:00", "03-12T07:00"), "03-09T08:00 03-10T08:00 03-11T08:00");
}

TEST_F(OozieCoordinator, ASkippedTimeRunsAnHourEarlier) {
  EXPECT_EQ(Times(kDaily, kLosAngeles, "03-09T10:30", "03-12T00:00"), "03-09T10:30 03-10T09:30 03-11T09:30");
}

TEST_F(OozieCoordinator, AnOutputMayOnlyFormatADate) {
  Submit(Xml(kDaily, "UTC", "01-02T00:00", "01-03T00:00",
             "<datasets><dataset name='d' frequency='1440' initial-instance='2024-01-01T00:00Z' timezone='UTC'>"
             "<uri-template>${YEAR}${MONTH}${DAY}</uri-template></dataset></datasets><output-events>"
             "<data-out name='day' dataset='d'><instance>${coord:current(-1)}</instance></data-out></output-events>",
             "${coord:dataOut('day')}"));
  EXPECT_THAT(scripts_.at(0).second, ::testing::EndsWith("echo 20240101"));
}

TEST_F(OozieCoordinator, ARepeatedTimeRunsOnce) {
  EXPECT_EQ(Times(kDaily, kLosAngeles, "11-02T08:30", "11-05T00:00"), "11-02T08:30 11-03T08:30 11-04T09:30");
}

TEST_F(OozieCoordinator, MonthsCountFromTheStart) {
  EXPECT_EQ(Times("${coord:months(1)}", "UTC", "01-31T00:00", "05-01T00:00"), "01-31T00:00 02-29T00:00 03-31T00:00 04-30T00:00");
  EXPECT_EQ(Times("${coord:endOfMonths(1)}", "GMT+0900", "01-15T00:00", "03-01T00:00"), "01-31T15:00 02-29T15:00");
}

TEST_F(OozieCoordinator, TheLastDayOfAMonthKeepsItsNumber) {
  EXPECT_EQ(Times("${coord:months(1)}", "UTC", "04-30T00:00", "06-01T00:00"), "04-30T00:00 05-30T00:00");
  EXPECT_EQ(AddUnits(In2024("04-30T00:00"), Unit::kMonth, -1, *Zone::Utc()), In2024("03-30T00:00"));
  EXPECT_EQ(AddUnits(In2024("02-29T00:00"), Unit::kMonth, -1, *Zone::Utc()), In2024("01-29T00:00"));
  EXPECT_EQ(AddUnits(ParseOozieTime("2023-02-28T00:00Z").value(), Unit::kYear, 1, *Zone::Utc()), In2024("02-28T00:00"));
  EXPECT_EQ(FormatOozieTime(AddUnits(In2024("01-31T00:00"), Unit::kMonth, -2, *Zone::Utc())), "2023-11-30T00:00Z");
}

TEST_F(OozieCoordinator, CronIsInUtcAndSundayIsOne) {
  EXPECT_EQ(Times("0 9 * * 2", "Asia/Seoul", "01-01T00:00", "01-10T00:00"), "01-01T09:00 01-08T09:00");
}

TEST_F(OozieCoordinator, DailyCronMovesWithDaylightSaving) {
  EXPECT_EQ(Times("0 10 * * *", kLosAngeles, "03-08T00:00", "03-12T00:00"), "03-08T10:00 03-09T10:00 03-10T09:00 03-11T09:00");
}

TEST_F(OozieCoordinator, CronMatchesEitherKindOfDay) {
  EXPECT_EQ(Times("0 0 13 * FRI", "UTC", "02-01T00:00", "02-17T00:00"), "02-02T00:00 02-09T00:00 02-13T00:00 02-16T00:00");
}

TEST_F(OozieCoordinator, ARangeIsNewestFirstAndBeginsWithTheFirstInstance) {
  paths_ = {"/d/00/_SUCCESS", "/d/01/_SUCCESS"};
  Submit(Xml(kHourly, "UTC", "01-01T01:00", "01-01T02:00",
             Data(kHourly, "01-01T00:00", "${HOUR}", Range("current(-2)", "current(0)")), "${coord:dataIn('in')}"));
  EXPECT_THAT(scripts_.at(0).second, EndsWith("echo '/d/01,/d/00'"));
}

TEST_F(OozieCoordinator, TheDayOfTheChangeHas23Hours) {
  Submit(Xml(
      kDaily, kLosAngeles, "03-11T07:00", "03-11T08:00",
      Data(kHourly, "01-01T00:00", "${DAY}${HOUR}", Range("current(-coord:hoursInDay(-1))", "current(-1)"), "", kLosAngeles)));
  EXPECT_EQ(Awaited().size(), 23u);
}

TEST_F(OozieCoordinator, RangesMayBeOffsetsOrBeginAtTheEndOfAPeriod) {
  Submit(Xml(kDaily, "UTC", "01-03T00:00", "01-04T00:00",
             Data(kHourly, "01-01T00:00", "${HOUR}", Range("offset(-90, 'MINUTE')", "offset(0, 'DAY')"), "<done-flag/>")));
  EXPECT_THAT(Awaited(), ElementsAre("/d/00", "/d/23"));
  Submit(Xml(kDaily, "UTC", "02-03T00:00", "02-04T00:00",
             Data(kDaily, "01-01T00:00", "${DAY}", Range("endOfMonths(-1)", "current(0)"), "<done-flag/>")));
  EXPECT_THAT(Awaited(), ElementsAre("/d/03", "/d/02", "/d/01"));
}

TEST_F(OozieCoordinator, DatesAreCountedAndWrittenAsInJava) {
  Submit(Xml(kDaily, "UTC", "03-31T00:00", "04-01T00:00", "",
             "${coord:dateOffset(coord:nominalTime(), -1, 'MONTH')} ${coord:formatTime('2024-12-30T00:00Z', 'YYYY-MM-dd')}"));
  EXPECT_THAT(scripts_.at(0).second, EndsWith("'2024-02-29T00:00Z 2025-12-30'"));
}

TEST_F(OozieCoordinator, TheOffsetOfTheStartIsTheProcessingZone) {
  std::string xml =
      Xml("0 2 * * *", "Asia/Seoul", "03-01T00:00", "03-02T00:00",
          Data(kHourly, "01-01T00:00", "${DAY}${HOUR}", "<instance>${coord:current(0)}</instance>"),
          "${coord:dateOffset(coord:nominalTime(), -1, 'MONTH')} ${coord:formatTime(coord:nominalTime(), 'dd HH')}");
  paths_ = {"/d/0102/_SUCCESS"};
  for (size_t at = xml.find("Z'"); at != xml.npos; at = xml.find("Z'")) xml.replace(at, 1, "+0900");
  Submit(xml);
  EXPECT_EQ(FirstRun().time_s, In2024("02-29T17:00"));
  EXPECT_THAT(scripts_.at(0).second, EndsWith("'2024-02-01T02:00+0900 01 02'"));
}

TEST_F(OozieCoordinator, RunsWaitForTheDoneFlagOrTheDirectory) {
  SubmitSixDays("");
  EXPECT_EQ(States(), "succeeded waiting succeeded waiting waiting succeeded");
  SubmitSixDays("", "<done-flag></done-flag>");
  EXPECT_EQ(States(), "succeeded succeeded succeeded waiting waiting succeeded");
}

TEST_F(OozieCoordinator, TheThrottleLimitsTheWaitingRuns) {
  SubmitSixDays("<throttle>2</throttle>");
  EXPECT_EQ(States(), "succeeded waiting succeeded waiting");
  paths_.insert("/d/02/_SUCCESS");
  Settle();
  EXPECT_EQ(States(), "succeeded succeeded succeeded waiting waiting");
}

TEST_F(OozieCoordinator, ATimeoutOfZeroChecksOnce) {
  SubmitSixDays("<timeout>0</timeout>", "<done-flag/>");
  EXPECT_EQ(States(), "succeeded succeeded succeeded timed_out timed_out succeeded");
}

TEST_F(OozieCoordinator, LatestCountsFromTheClock) {
  const std::string data = Data(kDaily, "01-01T00:00", "${DAY}${MONTH}",
                                "<instance>${coord:latest(0)}</instance><instance>${coord:latest(-1)}</instance>");
  paths_ = {"/d/0601/_SUCCESS"};
  Submit(Xml(kDaily, "UTC", "01-03T00:00", "01-04T00:00", data, "${coord:dataIn('in')}"));
  EXPECT_EQ(States(), "waiting");
  paths_.insert({"/d/0101/_SUCCESS", "/d/0201/part", "/d/0301/_SUCCESS"});
  Settle();
  EXPECT_THAT(scripts_.at(0).second, EndsWith("'/d/0601,/d/0301'"));
}

TEST_F(OozieCoordinator, LastOnlySkipsAllRunsOfThePast) {
  Submit(Xml(kDaily, "UTC", "01-01T00:00", "01-04T00:00", "<controls><execution>LAST_ONLY</execution></controls>"));
  EXPECT_EQ(States(), "skipped skipped skipped");
}

TEST_F(OozieCoordinator, OnlyTheRerunThatAsksForItDeletesTheOutput) {
  paths_ = {"/d/01/_SUCCESS"};
  Submit(Xml(
      kDaily, "UTC", "01-01T00:00", "01-02T00:00",
      Data(kDaily, "01-01T00:00", "${DAY}", "<instance>${coord:current(0)}</instance>") +
          "<output-events><data-out name='out' dataset='d'><instance>${coord:current(1)}</instance></data-out></output-events>"));
  const RunKey key{"f", In2024("01-01T00:00")};
  ASSERT_TRUE(scheduler_->Rerun(key, {.properties = {{kCleanupProperty, "1"}}}, now_ms_).ok());
  Settle();
  ASSERT_TRUE(scheduler_->Rerun(key, {}, now_ms_).ok());
  Settle();
  EXPECT_EQ(Executed(), "a :start: a a");
  EXPECT_EQ(scripts_[1].second, "exec tusk oozie fs delete /d/02 trash");
}

// By the IANA database, Berlin repeats 02:00 at 2024-10-27T01:00Z, and Santiago 23:00 at 2024-04-07T03:00Z.
TEST_F(OozieCoordinator, OnlyTheFirstPassOfARepeatedHourMayUseItsName) {
  const auto local = [](const std::string& pattern, const std::string& zone = "Europe/Berlin",
                        const std::string& time = "coord:nominalTime()") {
    return "${coord:formatTime(coord:dateTzOffset(" + time + ", '" + zone + "'), '" + pattern + "')}";
  };
  const auto failed = [&](const std::string& frequency, const std::string& value, const std::string& day = "10-27") {
    Submit(Xml(frequency, "UTC", day + "T00:00", day + "T05:00", "", value));
    std::vector<std::string> times;
    for (const auto& [time_s, run] : Runs()) {
      if (run.state != RunState::kSucceeded) times.push_back(FormatOozieTime(time_s).substr(11, 5));
    }
    EXPECT_EQ(scripts_.size(), Runs().size() - times.size());
    return times;
  };
  EXPECT_THAT(failed(kHourly, local("ddHH")), ElementsAre("01:00"));
  EXPECT_THAT(Runs().at(In2024("10-27T01:00")).steps[0].result.message,
              HasSubstr("v is 2702 as in the run at 2024-10-27T00:00Z"));
  EXPECT_THAT(failed("30", local("HHmm")), ElementsAre("01:00", "01:30"));
  EXPECT_THAT(failed(kHourly, local("HH", "Europe/Berlin", "coord:dateOffset(coord:nominalTime(), -1, 'HOUR')")),
              ElementsAre("02:00"));
  EXPECT_THAT(failed(kHourly, local("HH", "America/Santiago"), "04-07"), ElementsAre("03:00"));
  EXPECT_THAT(failed(kHourly, local("dd", "America/Santiago"), "04-07"), ElementsAre());
  EXPECT_THAT(failed("30", local("HH") + "${coord:formatTime(coord:nominalTime(), 'HH')}"), ElementsAre());
  source_.properties["tusk.allow.repeated.hour"] = "true";
  EXPECT_THAT(failed(kHourly, local("ddHH")), ElementsAre());
}

TEST_F(OozieCoordinator, RefusesByName) {
  const auto refusal = [&](const std::string& parts, const std::string& value = "") {
    return Refusal(Xml(kDaily, "UTC", "01-01T00:00", "01-02T00:00", parts, value));
  };
  EXPECT_THAT(Refusal(Xml(kDaily, "Asia/Soul", "01-01T00:00", "01-02T00:00")), HasSubstr("Asia/Soul"));
  EXPECT_THAT(Refusal(Xml("0", "UTC", "01-01T00:00", "01-02T00:00")), HasSubstr("frequency"));
  EXPECT_THAT(Refusal(Xml(kDaily, "UTC", "01-02T00:00", "01-01T00:00")), HasSubstr("is not before the end"));
  EXPECT_THAT(refusal("<input-rules/>"), HasSubstr("<input-rules> is not supported"));
  EXPECT_THAT(refusal("", "${coord:dataIn('other')}"), HasSubstr("no <data-in> with the name other"));
  EXPECT_THAT(refusal("", "${coord:tableIn('in')}"), HasSubstr("coord:tableIn is not supported"));
  EXPECT_THAT(refusal(Data("1", "01-01T00:00", "x", Range("current(0)", "current(99999)"))), HasSubstr("10000"));
}

}  // namespace
}  // namespace tusk::flow::oozie
