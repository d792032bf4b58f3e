#include "sqlgateway/values/times/abbreviations.h"

#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/values/times/zone_database.h"

namespace tusk::sql::times {
namespace {

// These are the meanings that PostgreSQL 15 has with timezone_abbreviations = 'Default', sorted by name.
// clang-format off
constexpr Abbreviation kAbbreviations[] = {
    {"acdt", 37800, true}, {"acsst", 37800, true}, {"acst", 34200}, {"act", -18000}, {"acwst", 31500}, {"adt", -10800, true},
    {"aedt", 39600, true}, {"aesst", 39600, true}, {"aest", 36000}, {"aft", 16200}, {"akdt", -28800, true}, {"akst", -32400},
    {"almst", 25200, true}, {"almt", 21600}, {"amst", 0, false, "Asia/Yerevan"}, {"amt", -14400},
    {"anast", 0, false, "Asia/Anadyr"}, {"anat", 0, false, "Asia/Anadyr"},
    {"arst", 0, false, "America/Argentina/Buenos_Aires"}, {"art", 0, false, "America/Argentina/Buenos_Aires"},
    {"ast", -14400}, {"awsst", 32400, true}, {"awst", 28800}, {"azost", 0, true}, {"azot", -3600},
    {"azst", 0, false, "Asia/Baku"}, {"azt", 0, false, "Asia/Baku"}, {"bdst", 7200, true}, {"bdt", 21600}, {"bnt", 28800},
    {"bort", 28800}, {"bot", -14400}, {"bra", -10800}, {"brst", -7200, true}, {"brt", -10800}, {"bst", 3600, true},
    {"btt", 21600}, {"cadt", 37800, true}, {"cast", 34200}, {"cct", 28800}, {"cdt", -18000, true}, {"cest", 7200, true},
    {"cet", 3600}, {"cetdst", 7200, true}, {"chadt", 49500, true}, {"chast", 45900}, {"chut", 36000},
    {"ckt", 0, false, "Pacific/Rarotonga"}, {"clst", -10800, true}, {"clt", 0, false, "America/Santiago"}, {"cot", -18000},
    {"cst", -21600}, {"cxt", 25200}, {"davt", 0, false, "Antarctica/Davis"}, {"ddut", 36000},
    {"easst", 0, false, "Pacific/Easter"}, {"east", 0, false, "Pacific/Easter"}, {"eat", 10800}, {"edt", -14400, true},
    {"eest", 10800, true}, {"eet", 7200}, {"eetdst", 10800, true}, {"egst", 0, true}, {"egt", -3600}, {"est", -18000},
    {"fet", 10800}, {"fjst", 46800, true}, {"fjt", 43200}, {"fkst", 0, false, "Atlantic/Stanley"},
    {"fkt", 0, false, "Atlantic/Stanley"}, {"fnst", -3600, true}, {"fnt", -7200}, {"galt", -21600}, {"gamt", -32400},
    {"gest", 0, false, "Asia/Tbilisi"}, {"get", 0, false, "Asia/Tbilisi"}, {"gft", -10800}, {"gilt", 43200}, {"gmt", 0},
    {"gyt", 0, false, "America/Guyana"}, {"hkt", 28800}, {"hst", -36000}, {"ict", 25200}, {"idt", 10800, true},
    {"iot", 0, false, "Indian/Chagos"}, {"irkst", 0, false, "Asia/Irkutsk"}, {"irkt", 0, false, "Asia/Irkutsk"},
    {"irt", 12600}, {"ist", 7200}, {"jayt", 32400}, {"jst", 32400}, {"kdt", 36000, true}, {"kgst", 21600, true},
    {"kgt", 0, false, "Asia/Bishkek"}, {"kost", 0, false, "Pacific/Kosrae"}, {"krast", 0, false, "Asia/Krasnoyarsk"},
    {"krat", 0, false, "Asia/Krasnoyarsk"}, {"kst", 32400}, {"lhdt", 0, false, "Australia/Lord_Howe"}, {"lhst", 37800},
    {"ligt", 36000}, {"lint", 0, false, "Pacific/Kiritimati"}, {"lkt", 0, false, "Asia/Colombo"},
    {"magst", 0, false, "Asia/Magadan"}, {"magt", 0, false, "Asia/Magadan"}, {"mart", -34200},
    {"mawt", 0, false, "Antarctica/Mawson"}, {"mdt", -21600, true}, {"mest", 7200, true}, {"mesz", 7200, true}, {"met", 3600},
    {"metdst", 7200, true}, {"mez", 3600}, {"mht", 43200}, {"mmt", 23400}, {"mpt", 36000}, {"msd", 14400, true},
    {"msk", 0, false, "Europe/Moscow"}, {"mst", -25200}, {"must", 18000, true}, {"mut", 14400}, {"mvt", 18000},
    {"myt", 28800}, {"ndt", -9000, true}, {"nft", -12600}, {"novst", 0, false, "Asia/Novosibirsk"},
    {"novt", 0, false, "Asia/Novosibirsk"}, {"npt", 20700}, {"nst", -12600}, {"nut", 0, false, "Pacific/Niue"},
    {"nzdt", 46800, true}, {"nzst", 43200}, {"nzt", 43200}, {"omsst", 0, false, "Asia/Omsk"}, {"omst", 0, false, "Asia/Omsk"},
    {"pdt", -25200, true}, {"pet", -18000}, {"petst", 0, false, "Asia/Kamchatka"}, {"pett", 0, false, "Asia/Kamchatka"},
    {"pgt", 36000}, {"pht", 28800}, {"pkst", 21600, true}, {"pkt", 18000}, {"pmdt", -7200, true}, {"pmst", -10800},
    {"pont", 39600}, {"pst", -28800}, {"pwt", 32400}, {"pyst", -10800, true}, {"pyt", 0, false, "America/Asuncion"},
    {"ret", 14400}, {"sadt", 37800, true}, {"sast", 7200}, {"sct", 14400}, {"sgt", 0, false, "Asia/Singapore"},
    {"taht", -36000}, {"tft", 18000}, {"tjt", 18000}, {"tkt", 0, false, "Pacific/Fakaofo"},
    {"tmt", 0, false, "Asia/Ashgabat"}, {"tot", 46800}, {"trut", 36000}, {"tvt", 43200}, {"uct", 0}, {"ulast", 32400, true},
    {"ulat", 0, false, "Asia/Ulaanbaatar"}, {"ut", 0}, {"utc", 0}, {"uyst", -7200, true}, {"uyt", -10800},
    {"uzst", 21600, true}, {"uzt", 18000}, {"vet", 0, false, "America/Caracas"}, {"vlast", 0, false, "Asia/Vladivostok"},
    {"vlat", 0, false, "Asia/Vladivostok"}, {"volt", 0, false, "Europe/Volgograd"}, {"vut", 39600}, {"wadt", 28800, true},
    {"wakt", 43200}, {"wast", 25200}, {"wat", 3600}, {"wdt", 32400, true}, {"wet", 0}, {"wetdst", 3600, true}, {"wft", 43200},
    {"wgst", -7200, true}, {"wgt", -10800}, {"xjt", 21600}, {"yakst", 0, false, "Asia/Yakutsk"},
    {"yakt", 0, false, "Asia/Yakutsk"}, {"yapt", 36000}, {"yekst", 21600, true}, {"yekt", 0, false, "Asia/Yekaterinburg"},
    {"z", 0}, {"zulu", 0}};
// clang-format on

}  // namespace

std::span<const Abbreviation> Abbreviations() { return kAbbreviations; }

const Abbreviation* FindAbbreviation(std::string_view lower) {
  const auto* found = std::lower_bound(std::begin(kAbbreviations), std::end(kAbbreviations), lower,
                                       [](const Abbreviation& known, std::string_view name) { return known.name < name; });
  return found != std::end(kAbbreviations) && found->name == lower ? found : nullptr;
}

Result<ZoneReference> ZoneReference::Of(const Abbreviation& abbreviation) {
  if (abbreviation.zone.empty()) return ZoneReference{nullptr, "", abbreviation.offset_s};
  ZonePtr its_zone = FindZone(abbreviation.zone);
  if (!its_zone) return UnknownZone(abbreviation.zone);
  return ZoneReference{std::move(its_zone), abbreviation.name};
}

Result<ZoneReference> ZoneReference::Named(std::string_view name) {
  if (const Abbreviation* known = FindAbbreviation(text::ToLower(name))) return Of(*known);
  ZonePtr named = FindZone(name);
  if (!named) return UnknownZone(name);
  return ZoneReference{std::move(named)};
}

int32_t ZoneReference::OffsetAt(int64_t utc_s) const {
  if (!zone) return offset_s;
  return abbreviation.empty() ? zone->At(utc_s).offset_s : zone->OffsetOfAbbreviation(abbreviation, utc_s);
}

int32_t ZoneReference::OffsetOfLocal(int64_t local_s) const {
  if (!zone) return offset_s;
  const int32_t of_zone = zone->OffsetOfLocal(local_s);
  return abbreviation.empty() ? of_zone : OffsetAt(local_s - of_zone);
}

}  // namespace tusk::sql::times
