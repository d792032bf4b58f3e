#include "sqlgateway/server/worker/system/built_in_objects.h"

#include <algorithm>
#include <sstream>

namespace tusk::sql::worker {
namespace {

constexpr BuiltInTypeRow kBuiltInTypeRows[] = {
    {16, "bool", 1, true, 'b', 'B', true, 0, 1000, 'c', 'p', 0, "bool", 1242, 1243, 2436, 2437, 0, 0},
    {17, "bytea", -1, false, 'b', 'U', false, 0, 1001, 'i', 'x', 0, "bytea", 1244, 31, 2412, 2413, 0, 0},
    {18, "char", 1, true, 'b', 'Z', false, 0, 1002, 'c', 'p', 0, "char", 1245, 33, 2434, 2435, 0, 0},
    {19, "name", 64, false, 'b', 'S', false, 18, 1003, 'c', 'p', 950, "name", 34, 35, 2422, 2423, 0, 0},
    {20, "int8", 8, true, 'b', 'N', false, 0, 1016, 'd', 'p', 0, "int8", 460, 461, 2408, 2409, 0, 0},
    {21, "int2", 2, true, 'b', 'N', false, 0, 1005, 's', 'p', 0, "int2", 38, 39, 2404, 2405, 0, 0},
    {22, "int2vector", -1, false, 'b', 'A', false, 21, 1006, 'i', 'p', 0, "int2vector", 40, 41, 2410, 2411, 0, 0},
    {23, "int4", 4, true, 'b', 'N', false, 0, 1007, 'i', 'p', 0, "int4", 42, 43, 2406, 2407, 0, 0},
    {24, "regproc", 4, true, 'b', 'N', false, 0, 1008, 'i', 'p', 0, "regproc", 44, 45, 2444, 2445, 0, 0},
    {25, "text", -1, false, 'b', 'S', true, 0, 1009, 'i', 'x', 100, "text", 46, 47, 2414, 2415, 0, 0},
    {26, "oid", 4, true, 'b', 'N', true, 0, 1028, 'i', 'p', 0, "oid", 1798, 1799, 2418, 2419, 0, 0},
    {28, "xid", 4, true, 'b', 'U', false, 0, 1011, 'i', 'p', 0, "xid", 50, 51, 2440, 2441, 0, 0},
    {30, "oidvector", -1, false, 'b', 'A', false, 26, 1013, 'i', 'p', 0, "oidvector", 54, 55, 2420, 2421, 0, 0},
    {114, "json", -1, false, 'b', 'U', false, 0, 199, 'i', 'x', 0, "json_", 321, 322, 323, 324, 0, 0},
    {142, "xml", -1, false, 'b', 'U', false, 0, 143, 'i', 'x', 0, "xml_", 2893, 2894, 2898, 2899, 0, 0},
    {194, "pg_node_tree", -1, false, 'b', 'Z', false, 0, 0, 'i', 'x', 100, "pg_node_tree_", 195, 196, 197, 198, 0, 0},
    {600, "point", 16, false, 'b', 'G', false, 701, 1017, 'd', 'p', 0, "point_", 117, 118, 2428, 2429, 0, 0},
    {650, "cidr", -1, false, 'b', 'I', false, 0, 651, 'i', 'm', 0, "cidr_", 1267, 1427, 2498, 2499, 0, 0},
    {700, "float4", 4, true, 'b', 'N', false, 0, 1021, 'i', 'p', 0, "float4", 200, 201, 2424, 2425, 0, 0},
    {701, "float8", 8, true, 'b', 'N', true, 0, 1022, 'd', 'p', 0, "float8", 214, 215, 2426, 2427, 0, 0},
    {705, "unknown", -2, false, 'p', 'X', false, 0, 0, 'c', 'p', 0, "unknown", 109, 110, 2416, 2417, 0, 0},
    {790, "money", 8, true, 'b', 'N', false, 0, 791, 'd', 'p', 0, "cash_", 886, 887, 2492, 2493, 0, 0},
    {869, "inet", -1, false, 'b', 'I', true, 0, 1041, 'i', 'm', 0, "inet_", 910, 911, 2496, 2497, 0, 0},
    {1033, "aclitem", 12, false, 'b', 'U', false, 0, 1034, 'i', 'p', 0, "aclitem", 1031, 1032, 0, 0, 0, 0},
    {1042, "bpchar", -1, false, 'b', 'S', false, 0, 1014, 'i', 'x', 100, "bpchar", 1044, 1045, 2430, 2431, 2913, 2914},
    {1043, "varchar", -1, false, 'b', 'S', false, 0, 1015, 'i', 'x', 100, "varchar", 1046, 1047, 2432, 2433, 2915, 2916},
    {1082, "date", 4, true, 'b', 'D', false, 0, 1182, 'i', 'p', 0, "date_", 1084, 1085, 2468, 2469, 0, 0},
    {1083, "time", 8, true, 'b', 'D', false, 0, 1183, 'd', 'p', 0, "time_", 1143, 1144, 2470, 2471, 2909, 2910},
    {1114, "timestamp", 8, true, 'b', 'D', false, 0, 1115, 'd', 'p', 0, "timestamp_", 1312, 1313, 2474, 2475, 2905, 2906},
    {1184, "timestamptz", 8, true, 'b', 'D', true, 0, 1185, 'd', 'p', 0, "timestamptz_", 1150, 1151, 2476, 2477, 2907, 2908},
    {1186, "interval", 16, false, 'b', 'T', true, 0, 1187, 'd', 'p', 0, "interval_", 1160, 1161, 2478, 2479, 2903, 2904},
    {1266, "timetz", 12, false, 'b', 'D', false, 0, 1270, 'd', 'p', 0, "timetz_", 1350, 1351, 2472, 2473, 2911, 2912},
    {1560, "bit", -1, false, 'b', 'V', false, 0, 1561, 'i', 'x', 0, "bit_", 1564, 1565, 2456, 2457, 2919, 2920},
    {1562, "varbit", -1, false, 'b', 'V', true, 0, 1563, 'i', 'x', 0, "varbit_", 1579, 1580, 2458, 2459, 2902, 2921},
    {1700, "numeric", -1, false, 'b', 'N', false, 0, 1231, 'i', 'm', 0, "numeric_", 1701, 1702, 2460, 2461, 2917, 2918},
    {2202, "regprocedure", 4, true, 'b', 'N', false, 0, 2207, 'i', 'p', 0, "regprocedure", 2212, 2213, 2446, 2447, 0, 0},
    {2203, "regoper", 4, true, 'b', 'N', false, 0, 2208, 'i', 'p', 0, "regoper", 2214, 2215, 2448, 2449, 0, 0},
    {2204, "regoperator", 4, true, 'b', 'N', false, 0, 2209, 'i', 'p', 0, "regoperator", 2216, 2217, 2450, 2451, 0, 0},
    {2205, "regclass", 4, true, 'b', 'N', false, 0, 2210, 'i', 'p', 0, "regclass", 2218, 2219, 2452, 2453, 0, 0},
    {2206, "regtype", 4, true, 'b', 'N', false, 0, 2211, 'i', 'p', 0, "regtype", 2220, 2221, 2454, 2455, 0, 0},
    {2249, "record", -1, false, 'p', 'P', false, 0, 2287, 'd', 'x', 0, "record_", 2290, 2291, 2402, 2403, 0, 0},
    {2275, "cstring", -2, false, 'p', 'P', false, 0, 1263, 'c', 'p', 0, "cstring_", 2292, 2293, 2500, 2501, 0, 0},
    {2276, "any", 4, true, 'p', 'P', false, 0, 0, 'i', 'p', 0, "any_", 2294, 2295, 0, 0, 0, 0},
    {2277, "anyarray", -1, false, 'p', 'P', false, 0, 0, 'd', 'x', 0, "anyarray_", 2296, 2297, 2502, 2503, 0, 0},
    {2278, "void", 4, true, 'p', 'P', false, 0, 0, 'i', 'p', 0, "void_", 2298, 2299, 3120, 3121, 0, 0},
    {2279, "trigger", 4, true, 'p', 'P', false, 0, 0, 'i', 'p', 0, "trigger_", 2300, 2301, 0, 0, 0, 0},
    {2281, "internal", 8, true, 'p', 'P', false, 0, 0, 'd', 'p', 0, "internal_", 2304, 2305, 0, 0, 0, 0},
    {2283, "anyelement", 4, true, 'p', 'P', false, 0, 0, 'i', 'p', 0, "anyelement_", 2312, 2313, 0, 0, 0, 0},
    {2776, "anynonarray", 4, true, 'p', 'P', false, 0, 0, 'i', 'p', 0, "anynonarray_", 2777, 2778, 0, 0, 0, 0},
    {2950, "uuid", 16, false, 'b', 'U', false, 0, 2951, 'c', 'p', 0, "uuid_", 2952, 2953, 2961, 2962, 0, 0},
    {3500, "anyenum", 4, true, 'p', 'P', false, 0, 0, 'i', 'p', 0, "anyenum_", 3504, 3505, 0, 0, 0, 0},
    {3614, "tsvector", -1, false, 'b', 'U', false, 0, 3643, 'i', 'x', 0, "tsvector", 3610, 3611, 3639, 3638, 0, 0},
    {3802, "jsonb", -1, false, 'b', 'U', false, 0, 3807, 'i', 'x', 0, "jsonb_", 3806, 3804, 3805, 3803, 0, 0},
    {3831, "anyrange", -1, false, 'p', 'P', false, 0, 0, 'd', 'x', 0, "anyrange_", 3832, 3833, 0, 0, 0, 0},
    {3838, "event_trigger", 4, true, 'p', 'P', false, 0, 0, 'i', 'p', 0, "event_trigger_", 3594, 3595, 0, 0, 0, 0},
    {3904, "int4range", -1, false, 'r', 'R', false, 0, 3905, 'i', 'x', 0, "range_", 3834, 3835, 3836, 3837, 0, 0},
    {4089, "regnamespace", 4, true, 'b', 'N', false, 0, 4090, 'i', 'p', 0, "regnamespace", 4084, 4085, 4087, 4088, 0, 0},
    {4096, "regrole", 4, true, 'b', 'N', false, 0, 4097, 'i', 'p', 0, "regrole", 4098, 4092, 4094, 4095, 0, 0},
};

// Each entry has the oid, the name, the result type, the kind and the argument types.
constexpr const char* kBuiltInFunctionEntries =
    "1394 abs 700 f 700;1395 abs 701 f 701;1396 abs 20 f 20;1397 abs 23 f 23;1398 abs 21 f 21;1705 abs 1700 f 1700;"
    "1601 acos 701 f 701;2732 acosd 701 f 701;2466 acosh 701 f 701;1199 age 1186 f 1184 1184;1386 age 1186 f 1184;"
    "2058 age 1186 f 1114 1114;2059 age 1186 f 1114;1620 ascii 23 f 25;1600 asin 701 f 701;2731 asind 701 f 701;"
    "2465 asinh 701 f 701;1602 atan 701 f 701;1603 atan2 701 f 701 701;2734 atan2d 701 f 701 701;2733 atand 701 f 701;"
    "2467 atanh 701 f 701;2100 avg 1700 a 20;2101 avg 1700 a 23;2102 avg 1700 a 21;2103 avg 1700 a 1700;2104 avg 701 a 700;"
    "2105 avg 701 a 701;2106 avg 1186 a 1186;2557 bool 16 f 23;2517 bool_and 16 a 16;2518 bool_or 16 a 16;1345 cbrt 701 f 701;"
    "1711 ceil 1700 f 1700;2308 ceil 701 f 701;2167 ceiling 1700 f 1700;2320 ceiling 701 f 701;1621 chr 25 f 23;"
    "2829 corr 701 a 701 701;1605 cos 701 f 701;2736 cosd 701 f 701;2463 cosh 701 f 701;1607 cot 701 f 701;2803 count 20 a;"
    "2827 covar_pop 701 a 701 701;2828 covar_samp 701 a 701 701;1178 date 1082 f 1184;2029 date 1082 f 1114;"
    "1947 decode 17 f 25 25;1608 degrees 701 f 701;1946 encode 25 f 17 25;2519 every 16 a 16;1347 exp 701 f 701;"
    "1712 floor 1700 f 1700;2309 floor 701 f 701;5045 gcd 20 f 20 20;872 initcap 25 f 25;1370 interval 1186 f 1083;"
    "1373 isfinite 16 f 1082;1389 isfinite 16 f 1184;2048 isfinite 16 f 1114;1295 justify_days 1186 f 1186;5047 lcm 20 f 20 20;"
    "3060 left 25 f 25 23;1317 length 23 f 25;1341 ln 701 f 701;1340 log 701 f 701;1194 log10 701 f 701;870 lower 25 f 25;"
    "873 lpad 25 f 25 23 25;879 lpad 25 f 25 23;875 ltrim 25 f 25 25;881 ltrim 25 f 25;3846 make_date 1082 f 23 23 23;"
    "3464 make_interval 1186 f 23 23 23 23 23 23 701;3847 make_time 1083 f 23 23 701;"
    "3461 make_timestamp 1114 f 23 23 23 23 23 701;3462 make_timestamptz 1184 f 23 23 23 23 23 701;"
    "3463 make_timestamptz 1184 f 23 23 23 23 23 701 25;2115 max 20 a 20;2116 max 23 a 23;2117 max 21 a 21;2119 max 700 a 700;"
    "2120 max 701 a 701;2122 max 1082 a 1082;2123 max 1083 a 1083;2126 max 1114 a 1114;2127 max 1184 a 1184;"
    "2128 max 1186 a 1186;2129 max 25 a 25;2130 max 1700 a 1700;2311 md5 25 f 25;2321 md5 25 f 17;2131 min 20 a 20;"
    "2132 min 23 a 23;2133 min 21 a 21;2135 min 700 a 700;2136 min 701 a 701;2138 min 1082 a 1082;2139 min 1083 a 1083;"
    "2142 min 1114 a 1114;2143 min 1184 a 1184;2144 min 1186 a 1186;2145 min 25 a 25;2146 min 1700 a 1700;940 mod 21 f 21 21;"
    "941 mod 23 f 23 23;947 mod 20 f 20 20;1728 mod 1700 f 1700 1700;1299 now 1184 f;1374 octet_length 23 f 25;"
    "1304 overlaps 16 f 1184 1184 1184 1184;1308 overlaps 16 f 1083 1083 1083 1083;2041 overlaps 16 f 1114 1114 1114 1114;"
    "1404 overlay 25 f 25 25 23 23;1405 overlay 25 f 25 25 23;1610 pi 701 f;1346 pow 701 f 701 701;1368 power 701 f 701 701;"
    "1282 quote_ident 25 f 25;1283 quote_literal 25 f 25;1289 quote_nullable 25 f 25;1609 radians 701 f 701;"
    "2822 regr_avgx 701 a 701 701;2823 regr_avgy 701 a 701 701;2826 regr_intercept 701 a 701 701;2824 regr_r2 701 a 701 701;"
    "2825 regr_slope 701 a 701 701;2819 regr_sxx 701 a 701 701;2821 regr_sxy 701 a 701 701;2820 regr_syy 701 a 701 701;"
    "1622 repeat 25 f 25 23;2087 replace 25 f 25 25 25;3062 reverse 25 f 25;3061 right 25 f 25 23;1342 round 701 f 701;"
    "1708 round 1700 f 1700;874 rpad 25 f 25 23 25;880 rpad 25 f 25 23;876 rtrim 25 f 25 25;882 rtrim 25 f 25;"
    "3281 scale 23 f 1700;3420 sha256 17 f 17;1706 sign 1700 f 1700;2310 sign 701 f 701;1604 sin 701 f 701;2735 sind 701 f 701;"
    "2462 sinh 701 f 701;2088 split_part 25 f 25 25 23;1344 sqrt 701 f 701;2648 statement_timestamp 1184 f;"
    "2157 stddev 701 a 700;2158 stddev 701 a 701;2727 stddev_pop 701 a 700;2728 stddev_pop 701 a 701;"
    "2715 stddev_samp 701 a 700;2716 stddev_samp 701 a 701;3538 string_agg 25 a 25 25;868 strpos 23 f 25 25;"
    "877 substr 25 f 25 23 23;883 substr 25 f 25 23;936 substring 25 f 25 23 23;937 substring 25 f 25 23;2107 sum 1700 a 20;"
    "2108 sum 20 a 23;2109 sum 20 a 21;2111 sum 701 a 701;2113 sum 1186 a 1186;2114 sum 1700 a 1700;1606 tan 701 f 701;"
    "2737 tand 701 f 701;2464 tanh 701 f 701;1159 timezone 1114 f 25 1184;2069 timezone 1184 f 25 1114;2089 to_hex 25 f 23;"
    "2090 to_hex 25 f 20;1158 to_timestamp 1184 f 701;2647 transaction_timestamp 1184 f;878 translate 25 f 25 25 25;"
    "1343 trunc 701 f 701;1710 trunc 1700 f 1700;871 upper 25 f 25;2721 var_pop 701 a 700;2722 var_pop 701 a 701;"
    "2644 var_samp 701 a 700;2645 var_samp 701 a 701;2151 variance 701 a 700;2152 variance 701 a 701;89 version 25 f;"
    "320 width_bucket 23 f 701 701 701 23;2170 width_bucket 23 f 1700 1700 1700 23;"
    "750 array_in 2277 f 2275;751 array_out 2275 f 2277;2400 array_recv 2277 f 2281;2401 array_send 17 f 2277;"
    "6179 array_subscript_handler 2281 f 2281;3506 enum_in 3500 f 2275 26;3507 enum_out 2275 f 3500;3532 enum_recv 3500 f 2281 "
    "26;"
    "3533 enum_send 17 f 3500;2597 domain_in 2276 f 2275 26 23;2598 domain_recv 2276 f 2281 26 23;";

// Each entry has the oid, the name and the kind.
constexpr const char* kSystemRelationEntries =
    "826 pg_default_acl r;1213 pg_tablespace r;1214 pg_shdepend r;1247 pg_type r;1249 pg_attribute r;1255 pg_proc r;"
    "1259 pg_class r;1260 pg_authid r;1261 pg_auth_members r;1262 pg_database r;1417 pg_foreign_server r;"
    "1418 pg_user_mapping r;2224 pg_sequence r;2328 pg_foreign_data_wrapper r;2396 pg_shdescription r;2600 pg_aggregate r;"
    "2601 pg_am r;2602 pg_amop r;2603 pg_amproc r;2604 pg_attrdef r;2605 pg_cast r;2606 pg_constraint r;2607 pg_conversion r;"
    "2608 pg_depend r;2609 pg_description r;2610 pg_index r;2611 pg_inherits r;2612 pg_language r;2613 pg_largeobject r;"
    "2615 pg_namespace r;2616 pg_opclass r;2617 pg_operator r;2618 pg_rewrite r;2620 pg_trigger r;2753 pg_opfamily r;"
    "2964 pg_db_role_setting r;2995 pg_largeobject_metadata r;3079 pg_extension r;3118 pg_foreign_table r;3256 pg_policy r;"
    "3350 pg_partitioned_table r;3381 pg_statistic_ext r;3394 pg_init_privs r;3456 pg_collation r;3466 pg_event_trigger r;"
    "3501 pg_enum r;3541 pg_range r;3576 pg_transform r;3592 pg_shseclabel r;3596 pg_seclabel r;3600 pg_ts_dict r;"
    "3601 pg_ts_parser r;3602 pg_ts_config r;3603 pg_ts_config_map r;3764 pg_ts_template r;6100 pg_subscription r;"
    "6102 pg_subscription_rel r;12244 pg_stat_subscription v;"
    "6104 pg_publication r;6106 pg_publication_rel r;6237 pg_publication_namespace r;6243 pg_parameter_acl r;12000 pg_roles v;"
    "12005 pg_shadow v;12010 pg_group v;12014 pg_user v;12018 pg_policies v;12023 pg_rules v;12028 pg_views v;"
    "12033 pg_tables v;12038 pg_matviews v;12043 pg_indexes v;12048 pg_sequences v;12053 pg_stats v;"
    "12068 pg_publication_tables v;12073 pg_locks v;12077 pg_cursors v;12081 pg_available_extensions v;"
    "12090 pg_prepared_xacts v;12095 pg_prepared_statements v;12099 pg_seclabels v;12104 pg_settings v;"
    "12142 pg_stat_all_tables v;12161 pg_stat_user_tables v;12193 pg_stat_all_indexes v;12202 pg_stat_user_indexes v;"
    "12222 pg_stat_activity v;12227 pg_stat_replication v;12249 pg_stat_ssl v;12253 pg_stat_gssapi v;"
    "12257 pg_replication_slots v;12327 pg_user_mappings v;13227 information_schema_catalog_name v;13236 applicable_roles v;"
    "13245 attributes v;13260 check_constraints v;13265 collations v;13285 column_privileges v;13290 role_column_grants v;"
    "13295 columns v;13300 constraint_column_usage v;13305 constraint_table_usage v;13310 domain_constraints v;13320 domains v;"
    "13325 enabled_roles v;13329 key_column_usage v;13334 parameters v;13339 referential_constraints v;13377 routines v;"
    "13382 schemata v;13386 sequences v;13411 table_constraints v;13416 table_privileges v;13421 role_table_grants v;"
    "13425 tables v;13440 triggers v;13455 usage_privileges v;13460 role_usage_grants v;13463 user_defined_types v;"
    "13478 view_table_usage v;13483 views v;13493 element_types v;13537 foreign_table_options v;13541 foreign_tables v;";

}  // namespace

std::span<const BuiltInTypeRow> BuiltInTypeRows() { return kBuiltInTypeRows; }

const BuiltInTypeRow* FindBuiltInTypeRow(uint32_t oid) {
  const auto found = std::ranges::find_if(
      kBuiltInTypeRows, [oid](const BuiltInTypeRow& type) { return type.oid == oid || (oid != 0 && type.array == oid); });
  return found == std::end(kBuiltInTypeRows) ? nullptr : found;
}

const std::vector<BuiltInFunction>& BuiltInFunctions() {
  static const std::vector<BuiltInFunction> kFunctions = [] {
    constexpr uint32_t kBytea = 17, kCString = 2275, kInternal = 2281;
    std::vector<BuiltInFunction> functions;
    std::istringstream entries(kBuiltInFunctionEntries);
    for (std::string entry; std::getline(entries, entry, ';');) {
      std::istringstream words(entry);
      BuiltInFunction& function = functions.emplace_back();
      words >> function.oid >> function.name >> function.result >> function.kind;
      for (uint32_t argument = 0; words >> argument;) function.arguments.push_back(argument);
    }
    for (const BuiltInTypeRow& type : kBuiltInTypeRows) {
      const std::string stem(type.function_stem);
      functions.push_back({type.input, stem + "in", type.oid, 'f', {kCString}});
      functions.push_back({type.output, stem + "out", kCString, 'f', {type.oid}});
      if (type.receive != 0) functions.push_back({type.receive, stem + "recv", type.oid, 'f', {kInternal}});
      if (type.send != 0) functions.push_back({type.send, stem + "send", kBytea, 'f', {type.oid}});
    }
    return functions;
  }();
  return kFunctions;
}

const std::vector<SystemRelationRow>& SystemRelationRows() {
  static const std::vector<SystemRelationRow> kRelations = [] {
    std::vector<SystemRelationRow> relations;
    std::istringstream entries(kSystemRelationEntries);
    for (std::string entry; std::getline(entries, entry, ';');) {
      SystemRelationRow& relation = relations.emplace_back();
      std::istringstream(entry) >> relation.oid >> relation.name >> relation.kind;
      relation.schema = relation.name.starts_with("pg_") ? kPgCatalog : kInformationSchema;
    }
    return relations;
  }();
  return kRelations;
}

}  // namespace tusk::sql::worker
