# Booleans, integers, floating-point numbers, numeric and oid. engine/functions/numeric_vectors.h describes the forms of numeric.

# Casts
cast implicit(int2) -> int4 = CAST($1 AS INTEGER)
cast implicit(int2) -> int8 = CAST($1 AS BIGINT)
cast implicit(int2) -> float4 = CAST($1 AS FLOAT)
cast implicit(int2) -> float8 = CAST($1 AS DOUBLE)
cast implicit(int2) -> numeric = tusk_number($1)
cast assignment(int4) -> int2 = CAST($1 AS SMALLINT)
cast implicit(int4) -> int8 = CAST($1 AS BIGINT)
cast implicit(int4) -> float4 = CAST($1 AS FLOAT)
cast implicit(int4) -> float8 = CAST($1 AS DOUBLE)
cast implicit(int4) -> numeric = tusk_number($1)
cast assignment(int8) -> int2 = CAST($1 AS SMALLINT)
cast assignment(int8) -> int4 = CAST($1 AS INTEGER)
cast implicit(int8) -> float4 = CAST($1 AS FLOAT)
cast implicit(int8) -> float8 = CAST($1 AS DOUBLE)
cast implicit(int8) -> numeric = tusk_number($1)
cast assignment(float4) -> int2 = tusk_float_to_int2(CAST($1 AS DOUBLE))
cast assignment(float8) -> int2 = tusk_float_to_int2($1)
cast assignment(numeric) -> int2 = tusk_to_int2($1)
cast assignment(float4) -> int4 = tusk_float_to_int4(CAST($1 AS DOUBLE))
cast assignment(float8) -> int4 = tusk_float_to_int4($1)
cast assignment(numeric) -> int4 = tusk_to_int4($1)
cast assignment(float4) -> int8 = tusk_float_to_int8(CAST($1 AS DOUBLE))
cast assignment(float8) -> int8 = tusk_float_to_int8($1)
cast assignment(numeric) -> int8 = tusk_to_int8($1)
cast implicit(float4) -> float8 = CAST($1 AS DOUBLE)
cast assignment(float8) -> float4 = tusk_float_narrow($1)
cast assignment(float4) -> numeric = CAST($1 AS TUSK_NUMERIC)
cast assignment(float8) -> numeric = CAST($1 AS TUSK_NUMERIC)
cast implicit(numeric) -> float4 = tusk_to_float4($1)
cast implicit(numeric) -> float8 = tusk_to_float8($1)
cast explicit(int4) -> bool = $1 <> 0
cast explicit(bool) -> int4 = CAST($1 AS INTEGER)
cast implicit(int2) -> oid = tusk_int4_to_oid(CAST($1 AS INTEGER))
cast implicit(int4) -> oid = tusk_int4_to_oid($1)
cast implicit(int8) -> oid = tusk_int8_to_oid($1)
cast assignment(oid) -> int4 = tusk_oid_to_int4($1)
cast assignment(oid) -> int8 = CAST($1 AS BIGINT)
# PostgreSQL lacks these casts.
cast explicit(int2) -> bool = $1 <> 0
cast explicit(int8) -> bool = $1 <> 0
cast explicit(bool) -> int2 = CAST($1 AS SMALLINT)
cast explicit(bool) -> int8 = CAST($1 AS BIGINT)

# Comparisons
compare (bool, bool)
compare (oid, oid)
compare (numeric, numeric)
compare (int2, int2)
compare (int2, int4)
compare (int2, int8)
compare (int4, int2)
compare (int4, int4)
compare (int4, int8)
compare (int8, int2)
compare (int8, int4)
compare (int8, int8)
compare (float4, float4)
compare (float4, float8)
compare (float8, float4)
compare (float8, float8)
function booleq(bool, bool) -> bool = $1 = $2
function boolne(bool, bool) -> bool = $1 <> $2

# Integers. Mixed operands are cast, because DuckDB would give a constant the type of the other operand.
operator + - *(int2, int2) -> int2 = $1 $op $2
operator /(int2, int2) -> int2 = $1 // $2
operator + - *(int2, int4) -> int4 = CAST($1 AS INTEGER) $op $2
operator /(int2, int4) -> int4 = CAST($1 AS INTEGER) // $2
operator + - *(int2, int8) -> int8 = CAST($1 AS BIGINT) $op $2
operator /(int2, int8) -> int8 = CAST($1 AS BIGINT) // $2
operator + - *(int4, int2) -> int4 = $1 $op CAST($2 AS INTEGER)
operator /(int4, int2) -> int4 = $1 // CAST($2 AS INTEGER)
operator + - *(int4, int4) -> int4 = $1 $op $2
operator /(int4, int4) -> int4 = $1 // $2
operator + - *(int4, int8) -> int8 = CAST($1 AS BIGINT) $op $2
operator /(int4, int8) -> int8 = CAST($1 AS BIGINT) // $2
operator + - *(int8, int2) -> int8 = $1 $op CAST($2 AS BIGINT)
operator /(int8, int2) -> int8 = $1 // CAST($2 AS BIGINT)
operator + - *(int8, int4) -> int8 = $1 $op CAST($2 AS BIGINT)
operator /(int8, int4) -> int8 = $1 // CAST($2 AS BIGINT)
operator + - *(int8, int8) -> int8 = $1 $op $2
operator /(int8, int8) -> int8 = $1 // $2
operator % & |(int2, int2) -> int2 = $1 $op $2
operator #(int2, int2) -> int2 = xor($1, $2)
operator <<(int2, int4) -> int2 = tusk_shift_left($1, $2)
operator >>(int2, int4) -> int2 = tusk_shift_right($1, $2)
operator +(int2) -> int2 = $1
operator - ~(int2) -> int2 = CAST($op $1 AS SMALLINT)
operator @(int2) -> int2 = abs($1)
function abs(int2) -> int2 = abs($1)
function mod(int2, int2) -> int2 = $1 % $2
operator % & |(int4, int4) -> int4 = $1 $op $2
operator #(int4, int4) -> int4 = xor($1, $2)
operator <<(int4, int4) -> int4 = tusk_shift_left($1, $2)
operator >>(int4, int4) -> int4 = tusk_shift_right($1, $2)
operator +(int4) -> int4 = $1
operator - ~(int4) -> int4 = CAST($op $1 AS INTEGER)
operator @(int4) -> int4 = abs($1)
function abs(int4) -> int4 = abs($1)
function mod(int4, int4) -> int4 = $1 % $2
operator % & |(int8, int8) -> int8 = $1 $op $2
operator #(int8, int8) -> int8 = xor($1, $2)
operator <<(int8, int4) -> int8 = tusk_shift_left($1, $2)
operator >>(int8, int4) -> int8 = tusk_shift_right($1, $2)
operator +(int8) -> int8 = $1
operator - ~(int8) -> int8 = CAST($op $1 AS BIGINT)
operator @(int8) -> int8 = abs($1)
function abs(int8) -> int8 = abs($1)
function mod(int8, int8) -> int8 = $1 % $2
function gcd lcm(int4, int4) -> int4 = tusk_to_int4(tusk_numeric_$op($1, $2))
function gcd lcm(int8, int8) -> int8 = tusk_to_int8(tusk_numeric_$op($1, $2))
function factorial(int8) -> numeric = tusk_numeric_factorial($1)

# Floating-point numbers
operator +(float4, float4) -> float4 = tusk_float_add($1, $2)
operator +(float4, float8) -> float8 = tusk_float_add(CAST($1 AS DOUBLE), $2)
operator +(float8, float4) -> float8 = tusk_float_add($1, CAST($2 AS DOUBLE))
operator +(float8, float8) -> float8 = tusk_float_add($1, $2)
operator -(float4, float4) -> float4 = tusk_float_subtract($1, $2)
operator -(float4, float8) -> float8 = tusk_float_subtract(CAST($1 AS DOUBLE), $2)
operator -(float8, float4) -> float8 = tusk_float_subtract($1, CAST($2 AS DOUBLE))
operator -(float8, float8) -> float8 = tusk_float_subtract($1, $2)
operator *(float4, float4) -> float4 = tusk_float_multiply($1, $2)
operator *(float4, float8) -> float8 = tusk_float_multiply(CAST($1 AS DOUBLE), $2)
operator *(float8, float4) -> float8 = tusk_float_multiply($1, CAST($2 AS DOUBLE))
operator *(float8, float8) -> float8 = tusk_float_multiply($1, $2)
operator /(float4, float4) -> float4 = tusk_float_divide($1, $2)
operator /(float4, float8) -> float8 = tusk_float_divide(CAST($1 AS DOUBLE), $2)
operator /(float8, float4) -> float8 = tusk_float_divide($1, CAST($2 AS DOUBLE))
operator /(float8, float8) -> float8 = tusk_float_divide($1, $2)
operator +(float4) -> float4 = $1
operator -(float4) -> float4 = - $1
operator @(float4) -> float4 = abs($1)
function abs(float4) -> float4 = abs($1)
operator +(float8) -> float8 = $1
operator -(float8) -> float8 = - $1
operator @(float8) -> float8 = abs($1)
function abs(float8) -> float8 = abs($1)
operator ^(float8, float8) -> float8 = tusk_float_power($1, $2)
operator |/(float8) -> float8 = tusk_float_sqrt($1)
operator ||/(float8) -> float8 = tusk_float_cbrt($1)
function ceil ceiling floor round trunc(float8) -> float8 = $op($1)
function sign sqrt cbrt exp ln log10 degrees radians(float8) -> float8 = tusk_float_$op($1)
function log(float8) -> float8 = tusk_float_log10($1)
function pow power(float8, float8) -> float8 = tusk_float_power($1, $2)
function sin cos tan cot asin acos atan(float8) -> float8 = tusk_float_$op($1)
function sind cosd tand cotd asind acosd atand(float8) -> float8 = tusk_float_$op($1)
function sinh cosh tanh asinh acosh atanh(float8) -> float8 = tusk_float_$op($1)
function atan2(float8, float8) -> float8 = atan2($1, $2)
function atan2d(float8, float8) -> float8 = tusk_float_atan2d($1, $2)
function pi random() -> float8 = $op()
function width_bucket(float8, float8, float8, int4) -> int4 = tusk_float_bucket($*)

# numeric
operator +(numeric, numeric) -> numeric = tusk_plus($1, $2)
operator -(numeric, numeric) -> numeric = tusk_minus($1, $2)
operator *(numeric, numeric) -> numeric = tusk_times($1, $2)
operator /(numeric, numeric) -> numeric = tusk_numeric_divide($1, $2)
operator %(numeric, numeric) -> numeric = tusk_numeric_mod($1, $2)
operator ^(numeric, numeric) -> numeric = tusk_numeric_power($1, $2)
operator +(numeric) -> numeric = $1
operator -(numeric) -> numeric = tusk_negate($1)
operator @(numeric) -> numeric = tusk_numeric_abs($1)
function abs sign sqrt exp ln trim_scale(numeric) -> numeric = tusk_numeric_$op($1)
function div mod gcd lcm log(numeric, numeric) -> numeric = tusk_numeric_$op($1, $2)
function round trunc(numeric, int4) -> numeric = tusk_numeric_$op($1, $2)
function round trunc floor(numeric) -> numeric = tusk_numeric_$op($1, 0)
function ceil ceiling(numeric) -> numeric = tusk_numeric_ceil($1, 0)
function log log10(numeric) -> numeric = tusk_numeric_log(10, $1)
function pow power(numeric, numeric) -> numeric = tusk_numeric_power($1, $2)
function scale(numeric) -> int4 = tusk_numeric_scale(CAST($1 AS TUSK_NUMERIC))
function min_scale(numeric) -> int4 = tusk_numeric_scale(tusk_numeric_trim_scale($1))
function width_bucket(numeric, numeric, numeric, int4) -> int4 = tusk_numeric_bucket($*)
function numeric_inc(numeric) -> numeric = tusk_plus($1, tusk_number('1'))
function pg_lsn(numeric) -> text = unsupported

# Binary forms
function boolsend(bool) -> bytea = tusk_send($1, $T1)
function int2send(int2) -> bytea = tusk_send($1, $T1)
function int4send(int4) -> bytea = tusk_send($1, $T1)
function int8send(int8) -> bytea = tusk_send($1, $T1)
function oidsend(oid) -> bytea = tusk_send($1, $T1)
function float4send(float4) -> bytea = tusk_send($1, $T1)
function float8send(float8) -> bytea = tusk_send($1, $T1)
function numeric_send(numeric) -> bytea = tusk_send($1, $T1)

# Formatting
function to_char(int4, text) -> text = tusk_number_to_char(CAST($1 AS TUSK_NUMERIC), $2)
function to_char(int8, text) -> text = tusk_number_to_char(CAST($1 AS TUSK_NUMERIC), $2)
function to_char(numeric, text) -> text = tusk_number_to_char(CAST($1 AS TUSK_NUMERIC), $2)
function to_char(float4, text) -> text = tusk_number_to_char($1, $2)
function to_char(float8, text) -> text = tusk_number_to_char($1, $2)
function to_number(text, text) -> numeric = tusk_to_number($1, $2)

# Series
set generate_series(int4, int4) -> int4 = CAST(generate_series($1, $2) AS INTEGER[])
set generate_series(int4, int4, int4) -> int4 = CAST(generate_series($1, $2, tusk_series_step($3)) AS INTEGER[])
set generate_series(int8, int8) -> int8 = generate_series($1, $2)
set generate_series(int8, int8, int8) -> int8 = generate_series($1, $2, tusk_series_step($3))
set generate_series(numeric, numeric) -> numeric =
  tusk_numeric_series(CAST($1 AS TUSK_NUMERIC), CAST($2 AS TUSK_NUMERIC), CAST(1 AS TUSK_NUMERIC))
set generate_series(numeric, numeric, numeric) -> numeric =
  tusk_numeric_series(CAST($1 AS TUSK_NUMERIC), CAST($2 AS TUSK_NUMERIC), CAST($3 AS TUSK_NUMERIC))

# Aggregates. tusk_summand learns from its second argument whether the call has DISTINCT.
aggregate bool_and every(bool) -> bool = bool_and($^$1$<)$!
aggregate bool_or(bool) -> bool = bool_or($^$1$<)$!
aggregate bit_and bit_or bit_xor(int2) -> int2 = $op($^$1$<)$!
aggregate sum(int2) -> int8 = sum($^$1$<)$!
aggregate avg var_samp var_pop stddev_samp stddev_pop(int2) -> numeric = tusk_numeric_$op($^$1$<)$!
aggregate variance(int2) -> numeric = tusk_numeric_var_samp($^$1$<)$!
aggregate stddev(int2) -> numeric = tusk_numeric_stddev_samp($^$1$<)$!
aggregate bit_and bit_or bit_xor(int4) -> int4 = $op($^$1$<)$!
aggregate sum(int4) -> int8 = sum($^$1$<)$!
aggregate avg var_samp var_pop stddev_samp stddev_pop(int4) -> numeric = tusk_numeric_$op($^$1$<)$!
aggregate variance(int4) -> numeric = tusk_numeric_var_samp($^$1$<)$!
aggregate stddev(int4) -> numeric = tusk_numeric_stddev_samp($^$1$<)$!
aggregate bit_and bit_or bit_xor(int8) -> int8 = $op($^$1$<)$!
aggregate sum(int8) -> numeric = sum($^$1$<)$!
aggregate avg var_samp var_pop stddev_samp stddev_pop(int8) -> numeric = tusk_numeric_$op($^$1$<)$!
aggregate variance(int8) -> numeric = tusk_numeric_var_samp($^$1$<)$!
aggregate stddev(int8) -> numeric = tusk_numeric_stddev_samp($^$1$<)$!
aggregate sum(numeric) -> numeric = sum($^tusk_summand($1, '$^'))$!
aggregate avg var_samp var_pop stddev_samp stddev_pop(numeric) -> numeric = tusk_numeric_$op($^tusk_summand($1, '$^'))$!
aggregate variance(numeric) -> numeric = tusk_numeric_var_samp($^tusk_summand($1, '$^'))$!
aggregate stddev(numeric) -> numeric = tusk_numeric_stddev_samp($^tusk_summand($1, '$^'))$!
aggregate sum(float4) -> float4 = tusk_float_narrow(sum($^$1$<)$!)
aggregate sum(float8) -> float8 = sum($^$1$<)$!
aggregate avg(float4) -> float8 = avg($^$1$<)$!
aggregate var_samp var_pop stddev_samp stddev_pop(float4) -> float8 = tusk_float_$op($^$1$<)$!
aggregate variance(float4) -> float8 = tusk_float_var_samp($^$1$<)$!
aggregate stddev(float4) -> float8 = tusk_float_stddev_samp($^$1$<)$!
aggregate avg(float8) -> float8 = avg($^$1$<)$!
aggregate var_samp var_pop stddev_samp stddev_pop(float8) -> float8 = tusk_float_$op($^$1$<)$!
aggregate variance(float8) -> float8 = tusk_float_var_samp($^$1$<)$!
aggregate stddev(float8) -> float8 = tusk_float_stddev_samp($^$1$<)$!
aggregate corr covar_pop covar_samp(float8, float8) -> float8 = tusk_float_$op($^$1, $2$<)$!
aggregate regr_avgx regr_avgy regr_sxx regr_syy regr_sxy(float8, float8) -> float8 = tusk_float_$op($^$1, $2$<)$!
aggregate regr_slope regr_intercept regr_r2(float8, float8) -> float8 = tusk_float_$op($^$1, $2$<)$!
aggregate regr_count(float8, float8) -> int8 = CAST(regr_count($^$1, $2$<)$! AS BIGINT)

# Ordered-set aggregates. A list of one element gives its element a name, for use in a lambda.
ordered percentile_cont(float8; float8) -> float8 = tusk_percentile_cont(list($2)$!, $1, $d)
ordered percentile_cont(float8[]; float8) -> float8[] =
  list_transform([list($2)$!], lambda k_values: CASE WHEN list_count(k_values) > 0 THEN
    list_transform($1, lambda k_fraction: tusk_percentile_cont(k_values, k_fraction, $d)) END)[1]
ordered percentile_cont(float8; interval) -> interval =
  list_transform([list_filter(list($2$<)$!, lambda k_value: k_value IS NOT NULL)], lambda k_sorted:
    list_transform([tusk_percentile_position($1, len(k_sorted))], lambda k_at: k_sorted[CAST(floor(k_at) AS BIGINT) + 1] +
    (k_sorted[CAST(ceil(k_at) AS BIGINT) + 1] - k_sorted[CAST(floor(k_at) AS BIGINT) + 1]) * (k_at - floor(k_at)))[1])[1]
ordered percentile_cont(float8[]; interval) -> interval[] =
  list_transform([list_filter(list($2$<)$!, lambda k_value: k_value IS NOT NULL)], lambda k_sorted: CASE WHEN len(k_sorted) > 0 THEN
    list_transform($1, lambda k_fraction:
    list_transform([tusk_percentile_position(k_fraction, len(k_sorted))], lambda k_at: k_sorted[CAST(floor(k_at) AS BIGINT) + 1] +
    (k_sorted[CAST(ceil(k_at) AS BIGINT) + 1] - k_sorted[CAST(floor(k_at) AS BIGINT) + 1]) * (k_at - floor(k_at)))[1]) END)[1]
ordered percentile_disc(float8; anyelement) -> anyelement =
  list_extract(list_filter(list($2$<)$!, lambda k_value: k_value IS NOT NULL), tusk_percentile_subscript($1, count($2)$!))
ordered percentile_disc(float8[]; anyelement) -> anyarray =
  list_transform([list_filter(list($2$<)$!, lambda k_value: k_value IS NOT NULL)], lambda k_sorted: CASE WHEN len(k_sorted) > 0 THEN
    list_transform($1, lambda k_fraction: k_sorted[tusk_percentile_subscript(k_fraction, len(k_sorted))]) END)[1]
ordered mode(; anyelement) -> anyelement = list_extract(list($1$<)$!, tusk_mode_subscript(list($u1$<)$!))

# The state of a continuous view keeps a numeric as a text that tells whether it is inexact.
function tusk_marked_text(numeric) -> text = tusk_marked_text(CAST($1 AS TUSK_NUMERIC))
function tusk_marked_numeric(text) -> numeric = tusk_marked_numeric($1)
