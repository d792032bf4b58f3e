#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/execution/engine/codecs/time_values.h"
#include "sqlgateway/values/times/input.h"
#include "sqlgateway/values/times/output.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {
namespace {

// The binary forms count from the year 2000, and have the extreme numbers for infinity.
constexpr int64_t kBinaryEpochMicros = times::kDaysBefore2000 * times::kMicrosPerDay;

int32_t Int32At(std::string_view bytes, size_t position) { return static_cast<int32_t>(BigEndian32(bytes.substr(position, 4))); }

template <class T>
Result<T> ReceiveTime(std::string_view bytes) {
  constexpr size_t kSize = std::is_same_v<T, times::TimeTz> ? 12 : sizeof(T);
  if (bytes.size() != kSize) return InvalidBinary(TimeEngineType<T>().ToString());
  if constexpr (std::is_same_v<T, times::Date>) {
    const int32_t days = Int32At(bytes, 0);
    if (days == INT32_MAX || days == INT32_MIN) return T{days < 0 ? -times::kInfiniteDays : times::kInfiniteDays};
    return times::CheckedDate(days + times::kDaysBefore2000);
  } else {
    const auto micros = static_cast<int64_t>(BigEndian(bytes.substr(0, 8)));
    if constexpr (std::is_same_v<T, times::Interval>) {
      return T{Int32At(bytes, 12), Int32At(bytes, 8), micros};
    } else if constexpr (requires(T value) { value.finite(); }) {
      if (micros == INT64_MAX || micros == INT64_MIN) return T{micros < 0 ? -times::kInfiniteMicros : times::kInfiniteMicros};
      TUSK_ASSIGN(const times::Timestamp checked, times::CheckedTimestamp(times::Wide{micros} + kBinaryEpochMicros));
      return T{checked.micros};
    } else {
      if (micros < 0 || micros > times::kMicrosPerDay) return times::OutOfRange("time");
      if constexpr (std::is_same_v<T, times::TimeTz>) {
        return times::CheckedTimeTz(micros, -int64_t{Int32At(bytes, 8)});
      } else {
        return T{micros};
      }
    }
  }
}

template <class T>
void SendTime(T value, std::string* out) {
  const auto put32 = [out](int64_t number) { AppendBigEndian32(static_cast<uint32_t>(number), out); };
  if constexpr (std::is_same_v<T, times::Date>) {
    put32(value.finite() ? value.days - times::kDaysBefore2000 : value.days < 0 ? INT32_MIN : INT32_MAX);
  } else if constexpr (requires { value.finite(); }) {
    const int64_t micros = value.finite() ? value.micros - kBinaryEpochMicros : value.micros < 0 ? INT64_MIN : INT64_MAX;
    AppendBigEndian(static_cast<uint64_t>(micros), out);
  } else {
    AppendBigEndian(static_cast<uint64_t>(value.micros), out);
    if constexpr (std::is_same_v<T, times::TimeTz>) put32(-value.offset_s);
    if constexpr (std::is_same_v<T, times::Interval>) put32(value.days), put32(value.months);
  }
}

times::Settings TimeSettingsOfCodec(const CodecContext& context) {
  times::Settings settings = TimeSettingsOf(context.client());
  if (context.forces_iso_dates()) settings.date_style.format = times::DateStyle::Format::kIso;
  return settings;
}

// `kParse` is null for an interval, whose input depends on the modifier.
template <class T, Result<T> (*kParse)(std::string_view, const times::Settings&, const times::Now&)>
class TimeCodec final : public Codec {
 public:
  TimeCodec(int32_t modifier, const CodecContext& context)
      : modifier_(modifier),
        settings_(TimeSettingsOfCodec(context)),
        now_([&context] { return times::TimestampTz{context.TransactionMicros()}; }) {}

  duckdb::LogicalType EngineType() const override { return TimeEngineType<T>(); }
  Status Input(std::string_view text, const ValueOut& out) override {
    if constexpr (std::is_same_v<T, times::Interval>) {
      return Write(times::ParseInterval(text, modifier_, settings_.interval_style), out);
    } else {
      return Write(kParse(text, settings_, now_), out);
    }
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override { return Write(ReceiveTime<T>(bytes), out); }
  void Output(const ValueIn& value, std::string* out) override { times::AppendText(Read(value), settings_, out); }
  void Send(const ValueIn& value, std::string* out) override { SendTime(Read(value), out); }
  bool NeedsFit(const duckdb::LogicalType& /*type*/) const override { return modifier_ >= 0; }
  Status Fit(const ValueIn& value, bool /*is_explicit*/, const ValueOut& out) override { return Write(Read(value), out); }

 private:
  static T Read(const ValueIn& value) { return FromEngine(value.Get<decltype(ToEngine(T()))>()); }
  Status Write(const Result<T>& value, const ValueOut& out) const {
    if (!value.ok()) return value.status();
    TUSK_ASSIGN(const T fitted, times::Fit(*value, modifier_));
    out.Set(ToEngine(fitted));
    return OkStatus();
  }

  const int32_t modifier_;
  const times::Settings settings_;
  const times::Now now_;
};

}  // namespace

std::unique_ptr<Codec> MakeTimeCodec(uint32_t oid, int32_t modifier, const CodecContext& context) {
  switch (oid) {
    case types::oid::kDate: return std::make_unique<TimeCodec<times::Date, times::ParseDate>>(modifier, context);
    case types::oid::kTime: return std::make_unique<TimeCodec<times::Time, times::ParseTime>>(modifier, context);
    case types::oid::kTimeTz: return std::make_unique<TimeCodec<times::TimeTz, times::ParseTimeTz>>(modifier, context);
    case types::oid::kTimestamp: return std::make_unique<TimeCodec<times::Timestamp, times::ParseTimestamp>>(modifier, context);
    case types::oid::kTimestampTz:
      return std::make_unique<TimeCodec<times::TimestampTz, times::ParseTimestampTz>>(modifier, context);
    case types::oid::kInterval: return std::make_unique<TimeCodec<times::Interval, nullptr>>(modifier, context);
    default: return nullptr;
  }
}

}  // namespace tusk::sql::engine
