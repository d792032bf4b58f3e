# The aggregators of Sawzall (Pike et al., "Interpreting the Data", 2005). PostgreSQL lacks them. Each keeps a bounded state.
# The engine would take n from any one row, and its errors name its own functions. So it always gets a valid n.
aggregate top(anynonarray, int4) -> anyarray = CASE WHEN min(coalesce($2, 0))$! <> max($2)$!
  OR min(coalesce($2, 0))$! NOT BETWEEN 1 AND 999999
  THEN error(chr(31) || '22023' || chr(31) || 'the last argument of top must be a constant from 1 to 999999')
  ELSE approx_top_k($^$1, CASE WHEN $2 BETWEEN 1 AND 999999 THEN $2 ELSE 1 END)$! END
aggregate maximum(anynonarray, int4) -> anyarray = CASE WHEN min(coalesce($2, 0))$! <> max($2)$!
  OR min(coalesce($2, 0))$! NOT BETWEEN 1 AND 999999
  THEN error(chr(31) || '22023' || chr(31) || 'the last argument of maximum must be a constant from 1 to 999999')
  ELSE max($^$1, CASE WHEN $2 BETWEEN 1 AND 999999 THEN $2 ELSE 1 END)$! END
aggregate maximum(anynonarray, float8, int4) -> anyarray = CASE WHEN min(coalesce($3, 0))$! <> max($3)$!
  OR min(coalesce($3, 0))$! NOT BETWEEN 1 AND 999999
  THEN error(chr(31) || '22023' || chr(31) || 'the last argument of maximum must be a constant from 1 to 999999')
  ELSE arg_max($^$1, $2, CASE WHEN $3 BETWEEN 1 AND 999999 THEN $3 ELSE 1 END)$! END
aggregate unique approx_unique(any) -> int8 = approx_count_distinct($1)$!
# The fractions must be a constant, which an expression with error() is not.
aggregate quantiles(float8, int4) -> float8[] = CASE WHEN coalesce($2, 0) NOT BETWEEN 2 AND 10001
  THEN error(chr(31) || '22023' || chr(31) || 'the last argument of quantiles must be a constant from 2 to 10001')
  WHEN bool_or(isfinite($1))$! THEN list_concat([min($1)$!],
    list_slice(approx_quantile($^$1, CAST(list_transform(range(least(greatest($2, 2), 10001)),
      lambda step: CAST(step AS DOUBLE) / (least(greatest($2, 2), 10001) - 1)) AS FLOAT[]))$!, 2, -2), [max($1)$!]) END
aggregate sample(anynonarray, int4) -> anyarray = CASE WHEN min(coalesce($2, 0))$! <> max($2)$!
  OR min(coalesce($2, 0))$! NOT BETWEEN 1 AND 999999
  THEN error(chr(31) || '22023' || chr(31) || 'the last argument of sample must be a constant from 1 to 999999')
  ELSE arg_min($1, random(), CASE WHEN $2 BETWEEN 1 AND 999999 THEN $2 ELSE 1 END)$! END
aggregate sample(anynonarray, any, int4) -> anyarray = CASE WHEN min(coalesce($3, 0))$! <> max($3)$!
  OR min(coalesce($3, 0))$! NOT BETWEEN 1 AND 999999
  THEN error(chr(31) || '22023' || chr(31) || 'the last argument of sample must be a constant from 1 to 999999')
  ELSE arg_min($^$1, hash($2), CASE WHEN $3 BETWEEN 1 AND 999999 THEN $3 ELSE 1 END)$! END
