# Aggregates and window functions that work on many types.

aggregate count() -> int8 = count(*)$!
aggregate count(any) -> int8 = count($^$1)$!

aggregate min max(int2) -> int2 = $op($1)$!
aggregate min max(int4) -> int4 = $op($1)$!
aggregate min max(int8) -> int8 = $op($1)$!
aggregate min max(float4) -> float4 = $op($1)$!
aggregate min max(float8) -> float8 = $op($1)$!
aggregate min max(numeric) -> numeric = $op($1)$!
aggregate min max(oid) -> oid = $op($1)$!
aggregate min max(text) -> text = $op($1)$!
aggregate min max(bpchar) -> bpchar = $op($1)$!
aggregate min max(date) -> date = $op($1)$!
aggregate min max(time) -> time = $op($1)$!
aggregate min max(timetz) -> timetz = $op($1)$!
aggregate min max(timestamp) -> timestamp = $op($1)$!
aggregate min max(timestamptz) -> timestamptz = $op($1)$!
aggregate min max(interval) -> interval = $op($1)$!
aggregate min max(anyarray) -> anyarray = $op($1)$!
# PostgreSQL 15 lacks these.
aggregate min max(bool) -> bool = $op($1)$!
aggregate min max(uuid) -> uuid = $op($1)$!
aggregate min max(bytea) -> bytea = $op($1)$!
aggregate any_value first last(anyelement) -> anyelement = $op($^$1$<)$!

window row_number rank dense_rank() -> int8 = $op()$!
window percent_rank cume_dist() -> float8 = $op()$!
window ntile(int4) -> int4 = CAST(ntile($1)$! AS INTEGER)
window lag lead(anyelement) -> anyelement = $op($1)$!
window lag lead(anyelement, int4) -> anyelement = $op($1, $2)$!
window lag lead(anycompatible, int4, anycompatible) -> anycompatible = $op($1, $2, $3)$!
window first_value last_value(anyelement) -> anyelement = $op($1)$!
window nth_value(anyelement, int4) -> anyelement = nth_value($1, CASE WHEN $2 < 1
  THEN error(chr(31) || '22016' || chr(31) || 'argument of nth_value must be greater than zero') ELSE $2 END)$!
