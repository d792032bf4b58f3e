-- pg_catalog and information_schema for PostgreSQL's clients, in DuckDB's SQL. Each worker runs this in its database in memory; the parser turns the
-- names pg_catalog.X and information_schema.X into pgc.X and information_schema_tusk.X.
--
-- The rows come from the worker's functions tusk_...(), which worker/catalog_tables.cc and worker/system/ define. Oids are UINTEGER, and
-- system_names.cc has the types that the engine's do not say. Everything else is a fact of PostgreSQL 15, with its oids.
--
-- The engine narrows a scan of those functions to the oids and names that a query asks for (engine/plans/key_pushdown.h). It can do that only through
-- plain columns, so a view passes keys on unchanged. Stored defaults of earlier releases may call any macro here, so none may be removed.
--
-- Form: a statement begins in the first column with CREATE, its end is the only semicolon at a line's end, and it uses only what stands above it. So a worker
-- may run the whole text, or just the statements that a query needs.
--
-- A macro's argument is put into the text as it is, so what stands beside it has names that no argument has: they begin with k_.

CREATE SCHEMA IF NOT EXISTS pgc;
CREATE SCHEMA IF NOT EXISTS information_schema_tusk;

-- The system column xmin. Nobody knows which transaction wrote a row here, so clients that ask for what is newer than their last look get all again.
CREATE MACRO pgc.k_now() AS epoch(now())::UINTEGER;

-- A negative integer stands for an oid above 2^31.
CREATE MACRO pgc.k_oid(number) AS (number::BIGINT & 4294967295)::UINTEGER;
CREATE MACRO pgc.k_signed(object) AS (xor(object::BIGINT, 2147483648) - 2147483648)::INTEGER;

-- Types.
CREATE VIEW pgc.pg_type AS
  SELECT oid, name AS typname, schema_oid AS typnamespace, owner_oid AS typowner, type_length AS typlen, by_value AS typbyval, kind AS typtype,
    category AS typcategory, preferred AS typispreferred, true AS typisdefined, ',' AS typdelim, 0::UINTEGER AS typrelid,
    (CASE WHEN category = 'A' THEN 6179 ELSE 0 END)::UINTEGER AS typsubscript, element_oid AS typelem, array_oid AS typarray, input_oid AS typinput,
    output_oid AS typoutput, receive_oid AS typreceive, send_oid AS typsend, modifier_input_oid AS typmodin, modifier_output_oid AS typmodout,
    0::UINTEGER AS typanalyze, alignment AS typalign, storage_kind AS typstorage, not_null AS typnotnull, base_oid AS typbasetype,
    base_modifier AS typtypmod, 0 AS typndims, collation_oid AS typcollation, default_text AS typdefaultbin, default_text AS typdefault,
    NULL::VARCHAR[] AS typacl, 1247::UINTEGER AS tableoid, pgc.k_now() AS xmin
  FROM tusk_types();
CREATE VIEW pgc.pg_enum AS
  SELECT oid, type_oid AS enumtypid, number AS enumsortorder, label AS enumlabel, 3501::UINTEGER AS tableoid FROM tusk_enum_labels();
CREATE MACRO pgc.format_type(type_oid, modifier) AS tusk_format_type(type_oid::UINTEGER, coalesce(modifier, -1)::INTEGER, modifier IS NOT NULL);

-- Functions.
CREATE VIEW pgc.pg_proc AS
  SELECT oid, name AS proname, schema_oid AS pronamespace, owner_oid AS proowner, (CASE WHEN is_sql THEN 14 ELSE 12 END)::UINTEGER AS prolang,
    (CASE WHEN is_sql THEN 100 ELSE 1 END)::FLOAT AS procost, (CASE WHEN returns_set THEN 1000 ELSE 0 END)::FLOAT AS prorows,
    0::UINTEGER AS provariadic, 0::UINTEGER AS prosupport, kind AS prokind, false AS prosecdef, false AS proleakproof, is_strict AS proisstrict,
    returns_set AS proretset, volatility AS provolatile, CASE WHEN is_sql THEN 'u' ELSE 's' END AS proparallel, len(argument_oids)::SMALLINT AS pronargs,
    default_count AS pronargdefaults, result_oid AS prorettype, argument_oids AS proargtypes, all_oids AS proallargtypes, all_modes AS proargmodes,
    all_names AS proargnames, NULL::VARCHAR AS proargdefaults, NULL::UINTEGER[] AS protrftypes, body AS prosrc, NULL::VARCHAR AS probin,
    NULL::VARCHAR AS prosqlbody, NULL::VARCHAR[] AS proconfig, NULL::VARCHAR[] AS proacl, 1255::UINTEGER AS tableoid, pgc.k_now() AS xmin
  FROM tusk_functions();
CREATE MACRO pgc.pg_get_function_arguments(function_oid) AS tusk_function_text(function_oid::UINTEGER, 'arguments');
CREATE MACRO pgc.pg_get_function_identity_arguments(function_oid) AS tusk_function_text(function_oid::UINTEGER, 'identity');
CREATE MACRO pgc.pg_get_function_result(function_oid) AS tusk_function_text(function_oid::UINTEGER, 'result');
CREATE MACRO pgc.pg_get_functiondef(function_oid) AS tusk_function_text(function_oid::UINTEGER, 'definition');

CREATE VIEW pgc.pg_aggregate AS
  SELECT oid AS aggfnoid, 'n' AS aggkind, 0::SMALLINT AS aggnumdirectargs, 0::UINTEGER AS aggtransfn, 0::UINTEGER AS aggfinalfn, 0::UINTEGER AS aggcombinefn,
    0::UINTEGER AS aggserialfn, 0::UINTEGER AS aggdeserialfn, 0::UINTEGER AS aggmtransfn, 0::UINTEGER AS aggminvtransfn, 0::UINTEGER AS aggmfinalfn,
    false AS aggfinalextra, false AS aggmfinalextra, 'r' AS aggfinalmodify, 'r' AS aggmfinalmodify, 0::UINTEGER AS aggsortop, result_oid AS aggtranstype,
    0::INTEGER AS aggtransspace, 0::UINTEGER AS aggmtranstype, 0::INTEGER AS aggmtransspace, NULL::VARCHAR AS agginitval, NULL::VARCHAR AS aggminitval
  FROM tusk_functions() WHERE kind = 'a';

-- Operators between the types of columns. oid name left right result
CREATE VIEW pgc.pg_operator AS
  SELECT f[1]::UINTEGER AS oid, f[2] AS oprname, 11::UINTEGER AS oprnamespace, 10::UINTEGER AS oprowner, 'b' AS oprkind, false AS oprcanmerge,
    false AS oprcanhash, f[3]::UINTEGER AS oprleft, f[4]::UINTEGER AS oprright, f[5]::UINTEGER AS oprresult, 0::UINTEGER AS oprcom, 0::UINTEGER AS oprnegate,
    0::UINTEGER AS oprcode, 0::UINTEGER AS oprrest, 0::UINTEGER AS oprjoin, 2617::UINTEGER AS tableoid, 0::UINTEGER AS xmin
  FROM (SELECT string_split(unnest(string_split(replace(
'15 = 23 20 16;36 <> 23 20 16;37 < 23 20 16;58 < 16 16 16;59 > 16 16 16;76 > 23 20 16;80 <= 23 20 16;82 >= 23 20 16;85 <> 16 16 16;91 = 16 16 16
94 = 21 21 16;95 < 21 21 16;96 = 23 23 16;97 < 23 23 16;98 = 25 25 16;410 = 20 20 16;411 <> 20 20 16;412 < 20 20 16;413 > 20 20 16;414 <= 20 20 16
415 >= 20 20 16;416 = 20 23 16;417 <> 20 23 16;418 < 20 23 16;419 > 20 23 16;420 <= 20 23 16;430 >= 20 23 16;439 % 20 20 20;514 * 23 23 23
518 <> 23 23 16;519 <> 21 21 16;520 > 21 21 16;521 > 23 23 16;522 <= 21 21 16;523 <= 23 23 16;524 >= 21 21 16;525 >= 23 23 16;526 * 21 21 21
527 / 21 21 21;528 / 23 23 23;529 % 21 21 21;530 % 23 23 23;531 <> 25 25 16;532 = 21 23 16;533 = 23 21 16;534 < 21 23 16;535 < 23 21 16
536 > 21 23 16;537 > 23 21 16;538 <> 21 23 16;539 <> 23 21 16;540 <= 21 23 16;541 <= 23 21 16;542 >= 21 23 16;543 >= 23 21 16;544 * 21 23 23
545 * 23 21 23;546 / 21 23 23;547 / 23 21 23;550 + 21 21 21;551 + 23 23 23;552 + 21 23 23;553 + 23 21 23;554 - 21 21 21;555 - 23 23 23;556 - 21 23 23
557 - 23 21 23;586 + 700 700 700;587 - 700 700 700;588 / 700 700 700;589 * 700 700 700;591 + 701 701 701;592 - 701 701 701;593 / 701 701 701
594 * 701 701 701;620 = 700 700 16;621 <> 700 700 16;622 < 700 700 16;623 > 700 700 16;624 <= 700 700 16;625 >= 700 700 16;654 || 25 25 25
664 < 25 25 16;665 <= 25 25 16;666 > 25 25 16;667 >= 25 25 16;670 = 701 701 16;671 <> 701 701 16;672 < 701 701 16;673 <= 701 701 16;674 > 701 701 16
675 >= 701 701 16;684 + 20 20 20;685 - 20 20 20;686 * 20 20 20;687 / 20 20 20;688 + 20 23 20;689 - 20 23 20;690 * 20 23 20;691 / 20 23 20
692 + 23 20 20;693 - 23 20 20;694 * 23 20 20;695 / 23 20 20;818 + 20 21 20;819 - 20 21 20;820 * 20 21 20;821 / 20 21 20;822 + 21 20 20;823 - 21 20 20
824 * 21 20 20;825 / 21 20 20;1076 + 1082 1186 1114;1077 - 1082 1186 1114;1093 = 1082 1082 16;1094 <> 1082 1082 16;1095 < 1082 1082 16
1096 <= 1082 1082 16;1097 > 1082 1082 16;1098 >= 1082 1082 16;1099 - 1082 1082 23;1100 + 1082 23 1082;1101 - 1082 23 1082;1108 = 1083 1083 16
1109 <> 1083 1083 16;1110 < 1083 1083 16;1111 <= 1083 1083 16;1112 > 1083 1083 16;1113 >= 1083 1083 16;1116 + 700 701 701;1117 - 700 701 701
1118 / 700 701 701;1119 * 700 701 701;1120 = 700 701 16;1121 <> 700 701 16;1122 < 700 701 16;1123 > 700 701 16;1124 <= 700 701 16;1125 >= 700 701 16
1126 + 701 700 701;1127 - 701 700 701;1128 / 701 700 701;1129 * 701 700 701;1130 = 701 700 16;1131 <> 701 700 16;1132 < 701 700 16;1133 > 701 700 16
1134 <= 701 700 16;1135 >= 701 700 16;1209 ~~ 25 25 16;1210 !~~ 25 25 16;1320 = 1184 1184 16;1321 <> 1184 1184 16;1322 < 1184 1184 16
1323 <= 1184 1184 16;1324 > 1184 1184 16;1325 >= 1184 1184 16;1327 + 1184 1186 1184;1328 - 1184 1184 1186;1329 - 1184 1186 1184;1330 = 1186 1186 16
1331 <> 1186 1186 16;1332 < 1186 1186 16;1333 <= 1186 1186 16;1334 > 1186 1186 16;1335 >= 1186 1186 16;1337 + 1186 1186 1186;1338 - 1186 1186 1186
1360 + 1082 1083 1114;1363 + 1083 1082 1114;1399 - 1083 1083 1186;1583 * 1186 701 1186;1584 * 701 1186 1186;1585 / 1186 701 1186;1694 <= 16 16 16
1695 >= 16 16 16;1752 = 1700 1700 16;1753 <> 1700 1700 16;1754 < 1700 1700 16;1755 <= 1700 1700 16;1756 > 1700 1700 16;1757 >= 1700 1700 16
1758 + 1700 1700 1700;1759 - 1700 1700 1700;1760 * 1700 1700 1700;1761 / 1700 1700 1700;1762 % 1700 1700 1700;1800 + 1083 1186 1083
1801 - 1083 1186 1083;1849 + 1186 1083 1083;1862 = 21 20 16;1863 <> 21 20 16;1864 < 21 20 16;1865 > 21 20 16;1866 <= 21 20 16;1867 >= 21 20 16
1868 = 20 21 16;1869 <> 20 21 16;1870 < 20 21 16;1871 > 20 21 16;1872 <= 20 21 16;1873 >= 20 21 16;1955 = 17 17 16;1956 <> 17 17 16;1957 < 17 17 16
1958 <= 17 17 16;1959 > 17 17 16;1960 >= 17 17 16;2018 || 17 17 17;2060 = 1114 1114 16;2061 <> 1114 1114 16;2062 < 1114 1114 16;2063 <= 1114 1114 16
2064 > 1114 1114 16;2065 >= 1114 1114 16;2066 + 1114 1186 1114;2067 - 1114 1114 1186;2068 - 1114 1186 1114;2345 < 1082 1114 16;2346 <= 1082 1114 16
2347 = 1082 1114 16;2348 >= 1082 1114 16;2349 > 1082 1114 16;2350 <> 1082 1114 16;2358 < 1082 1184 16;2359 <= 1082 1184 16;2360 = 1082 1184 16
2361 >= 1082 1184 16;2362 > 1082 1184 16;2363 <> 1082 1184 16;2371 < 1114 1082 16;2372 <= 1114 1082 16;2373 = 1114 1082 16;2374 >= 1114 1082 16
2375 > 1114 1082 16;2376 <> 1114 1082 16;2384 < 1184 1082 16;2385 <= 1184 1082 16;2386 = 1184 1082 16;2387 >= 1184 1082 16;2388 > 1184 1082 16
2389 <> 1184 1082 16;2534 < 1114 1184 16;2535 <= 1114 1184 16;2536 = 1114 1184 16;2537 >= 1114 1184 16;2538 > 1114 1184 16;2539 <> 1114 1184 16
2540 < 1184 1114 16;2541 <= 1184 1114 16;2542 = 1184 1114 16;2543 >= 1184 1114 16;2544 > 1184 1114 16;2545 <> 1184 1114 16;2551 + 1186 1082 1114
2553 + 1186 1114 1114;2554 + 1186 1184 1184;2555 + 23 1082 1082;2972 = 2950 2950 16;2973 <> 2950 2950 16;2974 < 2950 2950 16;2975 > 2950 2950 16
2976 <= 2950 2950 16;2977 >= 2950 2950 16', chr(10), ';'), ';')), ' ') AS f);

-- Words that have to be quoted: all of PostgreSQL's keywords but the unreserved.
CREATE MACRO pgc.quote_ident(written) AS CASE
  WHEN regexp_full_match(written, '[a-z_][a-z0-9_]*') AND NOT list_contains(string_split(
    'all analyse analyze and any array as asc asymmetric both case cast check collate column constraint create current_catalog current_date'
    || ' current_role current_time current_timestamp current_user default deferrable desc distinct do else end except false fetch for foreign from'
    || ' grant group having in initially intersect into lateral leading limit localtime localtimestamp not null offset on only or order placing'
    || ' primary references returning select session_user some symmetric table then to trailing true union unique user using variadic when where'
    || ' window with'
    || ' authorization binary collation concurrently cross current_schema freeze full ilike inner is isnull join left like natural notnull outer'
    || ' overlaps right similar tablesample verbose'
    || ' between bigint bit boolean char character coalesce dec decimal exists extract float greatest grouping inout int integer interval least'
    || ' national nchar none normalize nullif numeric out overlay position precision real row setof smallint substring time timestamp treat trim'
    || ' values varchar xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize xmltable', ' '),
    written) THEN written
  ELSE '"' || replace(written, '"', '""') || '"' END;

CREATE MACRO pgc.pg_get_keywords() AS TABLE
  SELECT k_word AS word, k_code AS catcode,
    NOT list_contains(string_split('array as char character create day except fetch filter for from grant group having hour intersect into isnull limit minute month notnull'
    || ' offset on order over overlaps precision returning second to union varying where window with within without year', ' '), k_word) AS barelabel,
    (MAP {'U': 'unreserved', 'C': 'unreserved (cannot be function or type name)', 'T': 'reserved (can be function or type name)', 'R': 'reserved'})[k_code] AS catdesc,
    CASE WHEN barelabel THEN 'can be bare label' ELSE 'requires AS' END AS baredesc
  FROM (SELECT unnest(string_split(k_words, ' ')) AS k_word, k_code FROM (VALUES
    ('R', 'all analyse analyze and any array as asc asymmetric both case cast check collate column constraint create current_catalog current_date'
    || ' current_role current_time current_timestamp current_user default deferrable desc distinct do else end except false fetch for foreign from'
    || ' grant group having in initially intersect into lateral leading limit localtime localtimestamp not null offset on only or order placing'
    || ' primary references returning select session_user some symmetric table then to trailing true union unique user using variadic when where'
    || ' window with'),
    ('T', 'authorization binary collation concurrently cross current_schema freeze full ilike inner is isnull join left like natural notnull outer'
    || ' overlaps right similar tablesample verbose'),
    ('C', 'between bigint bit boolean char character coalesce dec decimal exists extract float greatest grouping inout int integer interval least'
    || ' national nchar none normalize nullif numeric out overlay position precision real row setof smallint substring time timestamp treat trim'
    || ' values varchar xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize xmltable'),
    ('U', 'abort absolute access action add admin after aggregate also alter always asensitive assertion assignment at atomic attach attribute'
    || ' backward before begin breadth by cache call called cascade cascaded catalog chain characteristics checkpoint class close cluster columns'
    || ' comment comments commit committed compression configuration conflict connection constraints content continue conversion copy cost csv cube'
    || ' current cursor cycle data database day deallocate declare defaults deferred definer delete delimiter delimiters depends depth detach'
    || ' dictionary disable discard document domain double drop each enable encoding encrypted enum escape event exclude excluding exclusive'
    || ' execute explain expression extension external family filter finalize first following force forward function functions generated global'
    || ' granted groups handler header hold hour identity if immediate immutable implicit import include including increment index indexes inherit'
    || ' inherits inline input insensitive insert instead invoker isolation key label language large last leakproof level listen load local'
    || ' location lock locked logged mapping match matched materialized maxvalue merge method minute minvalue mode month move name names new next'
    || ' nfc nfd nfkc nfkd no normalized nothing notify nowait nulls object of off oids old operator option options ordinality others over'
    || ' overriding owned owner parallel parameter parser partial partition passing password plans policy preceding prepare prepared preserve prior'
    || ' privileges procedural procedure procedures program publication quote range read reassign recheck recursive ref referencing refresh reindex'
    || ' relative release rename repeatable replace replica reset restart restrict return returns revoke role rollback rollup routine routines rows'
    || ' rule savepoint schema schemas scroll search second security sequence sequences serializable server session set sets share show simple skip'
    || ' snapshot sql stable standalone start statement statistics stdin stdout storage stored strict strip subscription support sysid system'
    || ' tables tablespace temp template temporary text ties transaction transform trigger truncate trusted type types uescape unbounded'
    || ' uncommitted unencrypted unknown unlisten unlogged until update vacuum valid validate validator value varying version view views volatile'
    || ' whitespace within without work wrapper write xml year yes zone'))
    AS k(k_code, k_words));

-- Users.
CREATE MACRO pgc.pg_get_userbyid(role_oid) AS tusk_user_name(role_oid::UINTEGER);
CREATE VIEW pgc.k_users AS FROM tusk_users() UNION SELECT oid, name, oid = 10 FROM tusk_remote_users()
  UNION SELECT role_oid, role_name, role_oid = 10 FROM tusk_default_privileges();
CREATE VIEW pgc.pg_authid AS
  SELECT oid, name AS rolname, superuser AS rolsuper, true AS rolinherit, superuser AS rolcreaterole, superuser AS rolcreatedb, true AS rolcanlogin,
    false AS rolreplication, superuser AS rolbypassrls, -1::INTEGER AS rolconnlimit, NULL::VARCHAR AS rolpassword, NULL::TIMESTAMPTZ AS rolvaliduntil
  FROM pgc.k_users;
CREATE VIEW pgc.pg_roles AS
  SELECT rolname, rolsuper, rolinherit, rolcreaterole, rolcreatedb, rolcanlogin, rolreplication, rolconnlimit, '********' AS rolpassword, rolvaliduntil,
    rolbypassrls,
    NULL::VARCHAR[] AS rolconfig, oid
  FROM pgc.pg_authid;
CREATE VIEW pgc.pg_user AS
  SELECT name AS usename, oid AS usesysid, superuser AS usecreatedb, superuser AS usesuper, false AS userepl, superuser AS usebypassrls, '********' AS passwd,
    NULL::TIMESTAMPTZ AS valuntil, NULL::VARCHAR[] AS useconfig
  FROM pgc.k_users;
CREATE VIEW pgc.pg_shadow AS FROM pgc.pg_user;

-- The object identifier types. The first macro of each raises an error where the second returns NULL.
CREATE MACRO pgc.regclass(written) AS tusk_find_object('regclass', written::VARCHAR, true);
CREATE MACRO pgc.to_regclass(written) AS tusk_find_object('regclass', written::VARCHAR, false);
CREATE MACRO pgc.regclass_text(object) AS tusk_object_text('regclass', object::UINTEGER);
CREATE MACRO pgc.regtype(written) AS tusk_find_object('regtype', written::VARCHAR, true);
CREATE MACRO pgc.to_regtype(written) AS tusk_find_object('regtype', written::VARCHAR, false);
CREATE MACRO pgc.regtype_text(object) AS tusk_object_text('regtype', object::UINTEGER);
CREATE MACRO pgc.regproc(written) AS tusk_find_object('regproc', written::VARCHAR, true);
CREATE MACRO pgc.to_regproc(written) AS tusk_find_object('regproc', written::VARCHAR, false);
CREATE MACRO pgc.regproc_text(object) AS tusk_object_text('regproc', object::UINTEGER);
CREATE MACRO pgc.regprocedure(written) AS tusk_find_object('regprocedure', written::VARCHAR, true);
CREATE MACRO pgc.to_regprocedure(written) AS tusk_find_object('regprocedure', written::VARCHAR, false);
CREATE MACRO pgc.regprocedure_text(object) AS tusk_object_text('regprocedure', object::UINTEGER);
CREATE MACRO pgc.regnamespace(written) AS tusk_find_object('regnamespace', written::VARCHAR, true);
CREATE MACRO pgc.to_regnamespace(written) AS tusk_find_object('regnamespace', written::VARCHAR, false);
CREATE MACRO pgc.regnamespace_text(object) AS tusk_object_text('regnamespace', object::UINTEGER);
CREATE MACRO pgc.regrole(written) AS tusk_find_object('regrole', written::VARCHAR, true);
CREATE MACRO pgc.to_regrole(written) AS tusk_find_object('regrole', written::VARCHAR, false);
CREATE MACRO pgc.regrole_text(object) AS tusk_object_text('regrole', object::UINTEGER);
CREATE MACRO pgc.k_operator_text(object, with_types) AS CASE WHEN object = 0 THEN '-' ELSE coalesce(
  (SELECT k_name || CASE WHEN with_types THEN '(' || pgc.regtype_text(k_left) || ',' || pgc.regtype_text(k_right) || ')' ELSE '' END
   FROM (SELECT oid, oprname, oprleft, oprright FROM pgc.pg_operator) AS k(k_operator, k_name, k_left, k_right) WHERE k_operator = object),
  object::VARCHAR) END;
CREATE MACRO pgc.regoper_text(object) AS CASE WHEN regexp_full_match(pgc.k_operator_text(object, false), '[0-9]+') OR object = 0 THEN ''
  ELSE 'pg_catalog.' END || pgc.k_operator_text(object, false);
CREATE MACRO pgc.regoperator_text(object) AS pgc.k_operator_text(object, true);
CREATE MACRO pgc.pg_table_is_visible(object) AS tusk_is_visible('regclass', object::UINTEGER);
CREATE MACRO pgc.pg_type_is_visible(object) AS tusk_is_visible('regtype', object::UINTEGER);
CREATE MACRO pgc.pg_function_is_visible(object) AS tusk_is_visible('regproc', object::UINTEGER);

-- Schemas.
CREATE VIEW pgc.pg_namespace AS
  SELECT oid, name AS nspname, owner_oid AS nspowner, CASE WHEN oid >= 16384 THEN tusk_acl(oid, '') END AS nspacl, 2615::UINTEGER AS tableoid,
    pgc.k_now() AS xmin
  FROM tusk_schemas();

-- Tables, views, sequences and indexes. A dump names no access method, since PostgreSQL does not have that of Tusk.
CREATE VIEW pgc.pg_class AS
  SELECT oid, name AS relname, schema_oid AS relnamespace, 0::UINTEGER AS reltype, 0::UINTEGER AS reloftype, owner_oid AS relowner,
    (CASE WHEN kind IN ('r', 'm') AND NOT tusk_is_dumping() THEN 2 WHEN kind = 'i' THEN 403 ELSE 0 END)::UINTEGER AS relam, 0::UINTEGER AS relfilenode,
    0::UINTEGER AS reltablespace, least(bytes // 8192, 2147483647)::INTEGER AS relpages, row_estimate::FLOAT AS reltuples, 0 AS relallvisible,
    0::UINTEGER AS reltoastrelid, has_index AS relhasindex, false AS relisshared, CASE WHEN temporary THEN 't' ELSE 'p' END AS relpersistence,
    kind AS relkind, column_count AS relnatts, check_count AS relchecks, kind IN ('v', 'm') AS relhasrules, has_foreign_keys AS relhastriggers,
    has_partitions AS relhassubclass, false AS relrowsecurity, false AS relforcerowsecurity, populated AS relispopulated,
    CASE WHEN kind IN ('r', 'p', 'm') THEN 'd' ELSE 'n' END AS relreplident, partition_bound IS NOT NULL AS relispartition, 0::UINTEGER AS relrewrite,
    0::UINTEGER AS relfrozenxid, 0::UINTEGER AS relminmxid, tusk_acl(oid, '') AS relacl, CASE WHEN kind <> 'f' THEN options END AS reloptions,
    partition_bound AS relpartbound, 1259::UINTEGER AS tableoid, pgc.k_now() AS xmin
  FROM tusk_relations();
CREATE VIEW pgc.pg_depend AS FROM tusk_dependencies()
  UNION ALL SELECT 2328::UINTEGER, oid, 0, 3079::UINTEGER, (oid + 1)::UINTEGER, 0, 'e' FROM tusk_wrappers();

-- Columns, of indexes too.
CREATE VIEW pgc.pg_attribute AS
  SELECT relation_oid AS attrelid, name AS attname, type_oid AS atttypid, -1 AS attstattarget, type_length AS attlen, number AS attnum,
    dimensions AS attndims, -1 AS attcacheoff, type_modifier AS atttypmod, by_value AS attbyval, alignment AS attalign, storage_kind AS attstorage,
    '' AS attcompression, not_null AS attnotnull, has_default AS atthasdef, false AS atthasmissing, identity_kind AS attidentity, '' AS attgenerated,
    false AS attisdropped, true AS attislocal, 0 AS attinhcount, collation_oid AS attcollation, tusk_acl(relation_oid, name) AS attacl,
    NULL::VARCHAR[] AS attoptions, tusk_foreign_column_options(relation_oid, name) AS attfdwoptions, NULL::VARCHAR AS attmissingval,
    1249::UINTEGER AS tableoid, pgc.k_now() AS xmin
  FROM tusk_columns();
CREATE VIEW pgc.pg_attrdef AS
  SELECT oid, relation_oid AS adrelid, number AS adnum, expression AS adbin, 2604::UINTEGER AS tableoid, pgc.k_now() AS xmin FROM tusk_defaults();

-- Texts of expressions are kept as they are shown.
CREATE MACRO pgc.pg_get_expr(expression, relation) AS expression, (expression, relation, pretty) AS expression;

-- Comments.
CREATE VIEW pgc.pg_description AS SELECT oid AS objoid, class_oid AS classoid, number AS objsubid, description FROM tusk_comments();
CREATE MACRO pgc.obj_description(object) AS tusk_comment(object::UINTEGER, 0::UINTEGER, 0),
  (object, class_name) AS tusk_comment(object::UINTEGER, pgc.to_regclass('pg_catalog.' || class_name), 0);
CREATE MACRO pgc.col_description(relation, column_number) AS tusk_comment(relation::UINTEGER, 1259::UINTEGER, column_number::INTEGER);
CREATE MACRO pgc.shobj_description(object, class_name) AS NULL::VARCHAR;

-- Constraints and indexes.
CREATE VIEW pgc.pg_constraint AS
  SELECT oid, name AS conname, schema_oid AS connamespace, kind AS contype, is_deferrable AS condeferrable, is_deferred AS condeferred,
    true AS convalidated, relation_oid AS conrelid, domain_oid AS contypid, index_oid AS conindid, 0::UINTEGER AS conparentid,
    referenced_oid AS confrelid, on_update AS confupdtype, on_delete AS confdeltype, match_kind AS confmatchtype, true AS conislocal, 0 AS coninhcount,
    kind <> 'c' AS connoinherit, column_numbers AS conkey, referenced_numbers AS confkey, NULL::UINTEGER[] AS conpfeqop, NULL::UINTEGER[] AS conppeqop,
    NULL::UINTEGER[] AS conffeqop, NULL::SMALLINT[] AS confdelsetcols, NULL::UINTEGER[] AS conexclop, expression AS conbin, 2606::UINTEGER AS tableoid,
    pgc.k_now() AS xmin
  FROM tusk_constraints();
CREATE MACRO pgc.pg_get_constraintdef(constraint_oid, pretty := false) AS tusk_constraint_text(constraint_oid::UINTEGER, pretty);
CREATE VIEW pgc.pg_index AS
  SELECT oid AS indexrelid, relation_oid AS indrelid, len(column_numbers)::SMALLINT AS indnatts, key_count AS indnkeyatts, is_unique AS indisunique,
    nulls_not_distinct AS indnullsnotdistinct, is_primary AS indisprimary, false AS indisexclusion, true AS indimmediate, false AS indisclustered,
    true AS indisvalid, false AS indcheckxmin, true AS indisready, true AS indislive, false AS indisreplident, column_numbers AS indkey,
    list_transform(options, lambda k_n: 0::UINTEGER) AS indcollation, list_transform(options, lambda k_n: 0::UINTEGER) AS indclass, options AS indoption,
    expressions AS indexprs, predicate AS indpred, 2610::UINTEGER AS tableoid, pgc.k_now() AS xmin
  FROM tusk_indexes();
CREATE MACRO pgc.pg_get_indexdef(index_oid) AS tusk_index_text(index_oid::UINTEGER, 0),
  (index_oid, column_number, pretty) AS tusk_index_text(index_oid::UINTEGER, column_number::INTEGER);
CREATE MACRO pgc.pg_index_column_has_property(index_oid, column_number, property) AS
  (SELECT CASE lower(property) WHEN 'asc' THEN k_option & 1 = 0 WHEN 'desc' THEN k_option & 1 = 1 WHEN 'nulls_first' THEN k_option & 2 = 2
     WHEN 'nulls_last' THEN k_option & 2 = 0 WHEN 'orderable' THEN true END
   FROM (SELECT k_options[column_number] AS k_option FROM (SELECT oid AS k_index, options AS k_options FROM tusk_indexes()) WHERE k_index = index_oid));
CREATE MACRO pgc.pg_indexam_has_property(method, property) AS
  CASE WHEN method = 403 THEN lower(property) IN ('can_order', 'can_unique', 'can_multi_col', 'can_include') END;

-- Sequences.
CREATE VIEW pgc.pg_sequence AS
  SELECT relation_oid AS seqrelid, type_oid AS seqtypid, start AS seqstart, increment AS seqincrement, highest AS seqmax, lowest AS seqmin,
    1::BIGINT AS seqcache, cycles AS seqcycle
  FROM tusk_sequences();
CREATE VIEW pgc.pg_sequences AS
  SELECT schema_name AS schemaname, name AS sequencename, tusk_user_name(owner_oid) AS sequenceowner, pgc.format_type(type_oid, NULL) AS data_type, start AS start_value,
    lowest AS min_value, highest AS max_value, increment AS increment_by, cycles AS cycle, 1::BIGINT AS cache_size, last_value
  FROM tusk_sequences();
CREATE MACRO pgc.pg_get_serial_sequence(table_name, column_name) AS tusk_serial_sequence(pgc.regclass(table_name), column_name);
CREATE MACRO pgc.nextval(sequence) AS tusk_nextval(tusk_writable_sequence('nextval', sequence::VARCHAR));
CREATE MACRO pgc.currval(sequence) AS tusk_currval(sequence::VARCHAR);
CREATE MACRO pgc.lastval() AS tusk_lastval();
CREATE MACRO pgc.setval(sequence, value) AS tusk_setval(tusk_writable_sequence('setval', sequence::VARCHAR), value, true), (sequence, value, given) AS tusk_setval(tusk_writable_sequence('setval', sequence::VARCHAR), value, given);

-- Views, partitioned and external tables.
CREATE MACRO pgc.pg_get_viewdef(view_oid, pretty := false) AS tusk_view_text(view_oid::UINTEGER);
CREATE VIEW pgc.pg_rewrite AS
  SELECT rule_oid AS oid, '_RETURN' AS rulename, k_view.oid AS ev_class, '1' AS ev_type, 'O' AS ev_enabled, true AS is_instead, '<>' AS ev_qual,
    tusk_view_text(k_view.oid) AS ev_action, 2618::UINTEGER AS tableoid, pgc.k_now() AS xmin
  FROM tusk_relations() AS k_view WHERE kind IN ('v', 'm') AND rule_oid IS NOT NULL;
CREATE MACRO pgc.pg_get_ruledef(rule_oid, pretty := false) AS
  (SELECT 'CREATE RULE "_RETURN" AS ON SELECT TO ' || pgc.regclass_text(k_class) || ' DO INSTEAD' || k_action
   FROM (SELECT oid AS k_rule, ev_class AS k_class, ev_action AS k_action FROM pgc.pg_rewrite) WHERE k_rule = rule_oid);
CREATE MACRO pgc.pg_get_partkeydef(relation) AS tusk_partition_key(relation::UINTEGER);
CREATE VIEW pgc.pg_partitioned_table AS
  SELECT oid AS partrelid, lower(tusk_partition_key(oid)[1]) AS partstrat, len(partition_columns)::SMALLINT AS partnatts, 0::UINTEGER AS partdefid,
    partition_columns AS partattrs, list_transform(partition_columns, lambda k_n: 0::UINTEGER) AS partclass,
    list_transform(partition_columns, lambda k_n: 0::UINTEGER) AS partcollation, NULL::VARCHAR AS partexprs
  FROM tusk_relations() WHERE kind = 'p';
CREATE VIEW pgc.pg_inherits AS
  SELECT relation_oid AS inhrelid, parent_oid AS inhparent, 1 AS inhseqno, false AS inhdetachpending FROM tusk_partitions();
-- The engine ignores WITH ORDINALITY after a macro, and psql names that column.
CREATE MACRO pgc.pg_partition_ancestors(relation) AS TABLE SELECT relation::UINTEGER AS relid, 1::BIGINT AS ordinality WHERE false;
CREATE MACRO pgc.pg_partition_ancestors(relation) AS unnest([]::UINTEGER[]);
CREATE MACRO pgc.ts_token_type(parser) AS TABLE SELECT 0::INTEGER AS tokid, ''::VARCHAR AS alias, ''::VARCHAR AS description WHERE false;
CREATE MACRO pgc.pg_partition_tree(relation) AS TABLE SELECT relation::UINTEGER AS relid, NULL::UINTEGER AS parentrelid, true AS isleaf, 0::INTEGER AS level;
-- A dump has the server only if one of its tables needs it.
CREATE VIEW pgc.k_file_tables AS SELECT oid, options FROM tusk_relations() WHERE kind = 'f' AND options[2] <> 'format=foreign';
CREATE MACRO pgc.k_has_server() AS NOT tusk_is_dumping() OR EXISTS (FROM pgc.k_file_tables);
CREATE VIEW pgc.pg_foreign_data_wrapper AS
  SELECT 2328::UINTEGER AS oid, 'dfs' AS fdwname, 10::UINTEGER AS fdwowner, 0::UINTEGER AS fdwhandler, 0::UINTEGER AS fdwvalidator, NULL::VARCHAR[] AS fdwacl,
    NULL::VARCHAR[] AS fdwoptions,
    2328::UINTEGER AS tableoid, pgc.k_now() AS xmin WHERE pgc.k_has_server()
  UNION ALL SELECT oid, name, owner_oid, 0::UINTEGER, 0::UINTEGER, acl, NULL, 2328::UINTEGER, pgc.k_now() FROM tusk_wrappers();
CREATE VIEW pgc.pg_foreign_server AS
  SELECT 1417::UINTEGER AS oid, 'dfs' AS srvname, 10::UINTEGER AS srvowner, 2328::UINTEGER AS srvfdw, NULL::VARCHAR AS srvtype, NULL::VARCHAR AS srvversion,
    NULL::VARCHAR[] AS srvacl,
    NULL::VARCHAR[] AS srvoptions, 1417::UINTEGER AS tableoid, pgc.k_now() AS xmin WHERE pgc.k_has_server()
  UNION ALL SELECT oid, name, owner_oid, wrapper_oid, server_type, server_version, acl, options, 1417::UINTEGER, pgc.k_now() FROM tusk_servers();
CREATE VIEW pgc.pg_foreign_table AS
  SELECT oid AS ftrelid, 1417::UINTEGER AS ftserver, options AS ftoptions FROM pgc.k_file_tables UNION ALL FROM tusk_foreign_tables();
CREATE VIEW pgc.pg_extension AS
  SELECT (oid + 1)::UINTEGER AS oid, name AS extname, owner_oid AS extowner, 11::UINTEGER AS extnamespace, false AS extrelocatable, '1.0' AS extversion,
    NULL::UINTEGER[] AS extconfig, NULL::VARCHAR[] AS extcondition, 3079::UINTEGER AS tableoid, pgc.k_now() AS xmin FROM tusk_wrappers();
CREATE VIEW pgc.pg_available_extensions AS
  SELECT name, '1.0' AS default_version, extversion AS installed_version, 'foreign-data wrapper for ' || reaches AS comment
  FROM (VALUES ('postgres_fdw', 'PostgreSQL'), ('mysql_fdw', 'MySQL and MariaDB'), ('odbc_fdw', 'ODBC'),
    ('tablets_fdw', 'sorted tables')) AS k_known(name, reaches)
    LEFT JOIN pgc.pg_extension ON extname = name;
CREATE VIEW pgc.pg_user_mappings AS
  SELECT oid AS umid, server_oid AS srvid, server_name AS srvname, user_oid AS umuser, user_name AS usename, options AS umoptions FROM tusk_user_mappings();
CREATE VIEW pgc.pg_user_mapping AS
  SELECT oid, user_oid AS umuser, server_oid AS umserver, options AS umoptions, 1418::UINTEGER AS tableoid FROM tusk_user_mappings();
CREATE VIEW pgc.pg_subscription AS
  SELECT oid, 5::UINTEGER AS subdbid, '0/0' AS subskiplsn, name AS subname, owner_oid AS subowner, enabled AS subenabled, false AS subbinary,
    false AS substream, 'd' AS subtwophasestate, false AS subdisableonerr, conninfo AS subconninfo, slot_name AS subslotname, 'off' AS subsynccommit,
    publications AS subpublications, options AS suboptions, 6100::UINTEGER AS tableoid, pgc.k_now() AS xmin FROM tusk_subscriptions();
CREATE VIEW pgc.pg_stat_subscription AS
  SELECT oid AS subid, name AS subname, pid, NULL::UINTEGER AS relid, log_position AS received_lsn, NULL::TIMESTAMPTZ AS last_msg_send_time,
    NULL::TIMESTAMPTZ AS last_msg_receipt_time, log_position AS latest_end_lsn, tusk_to_timestamp(committed_ms::DOUBLE / 1e3) AS latest_end_time,
    state, "error", gateway, batches, changes, lag_ms, retained_log_bytes FROM tusk_subscription_status();
CREATE VIEW pgc.pg_stat_subscription_tables AS
  SELECT oid AS subid, name AS subname, schema_name AS schemaname, table_name AS tablename, source_schema, source_table, state, "error", warning,
    copied_rows FROM tusk_subscribed_tables();
CREATE VIEW pgc.pg_subscription_rel AS
  SELECT t.oid AS srsubid, r.oid AS srrelid, CASE t.state WHEN 'ready' THEN 'r' WHEN 'copying' THEN 'd' ELSE 'i' END AS srsubstate, NULL::VARCHAR AS srsublsn
  FROM tusk_subscribed_tables() AS t LEFT JOIN tusk_relations() AS r ON r.schema_name = t.schema_name AND r.name = t.table_name;
CREATE MACRO pgc.k_options(options) AS
  list_transform(options, lambda k_option: {'option_name': string_split(k_option, '=')[1], 'option_value': k_option[strpos(k_option, '=') + 1:]});
CREATE MACRO pgc.pg_options_to_table(options) AS TABLE SELECT unnest(pgc.k_options(options), recursive := true);

-- Sizes.
CREATE MACRO pgc.pg_table_size(relation) AS tusk_relation_bytes(relation::UINTEGER);
CREATE MACRO pgc.pg_relation_size(relation) AS pgc.pg_table_size(relation), (relation, fork) AS pgc.pg_table_size(relation);
CREATE MACRO pgc.pg_total_relation_size(relation) AS pgc.pg_table_size(relation);
CREATE MACRO pgc.pg_indexes_size(relation) AS 0::BIGINT;
CREATE MACRO pgc.pg_database_size(database) AS (SELECT coalesce(sum(bytes), 0)::BIGINT FROM tusk_relations());
CREATE MACRO pgc.pg_tablespace_size(tablespace) AS (SELECT coalesce(sum(bytes), 0)::BIGINT FROM tusk_relations());
CREATE MACRO pgc.pg_size_pretty(size) AS CASE
  WHEN abs(size) < 10240 THEN size::BIGINT || ' bytes'
  WHEN abs(size) < 10485248 THEN round(size / 1024.0)::BIGINT || ' kB'
  WHEN abs(size) < 10736893952 THEN round(size / 1048576.0)::BIGINT || ' MB'
  WHEN abs(size) < 10994579406848 THEN round(size / 1073741824.0)::BIGINT || ' GB'
  WHEN abs(size) < 11258449312612352 THEN round(size / 1099511627776.0)::BIGINT || ' TB'
  ELSE round(size / 1125899906842624.0)::BIGINT || ' PB' END;

-- One database, its settings and sessions.
CREATE VIEW pgc.pg_database AS
  SELECT 5::UINTEGER AS oid, tusk_database() AS datname, 10::UINTEGER AS datdba, 6::INTEGER AS encoding, 'c' AS datlocprovider, false AS datistemplate,
    true AS datallowconn,
    -1::INTEGER AS datconnlimit, 0::UINTEGER AS datfrozenxid, 0::UINTEGER AS datminmxid, 1663::UINTEGER AS dattablespace, 'C.UTF-8' AS datcollate,
    'C.UTF-8' AS datctype,
    NULL::VARCHAR AS daticulocale, NULL::VARCHAR AS datcollversion, NULL::VARCHAR[] AS datacl, 1262::UINTEGER AS tableoid, pgc.k_now() AS xmin;
CREATE VIEW pgc.pg_tablespace AS
  SELECT 1663::UINTEGER AS oid, 'pg_default' AS spcname, 10::UINTEGER AS spcowner, NULL::VARCHAR[] AS spcacl, NULL::VARCHAR[] AS spcoptions,
    1213::UINTEGER AS tableoid, pgc.k_now() AS xmin;
CREATE VIEW pgc.pg_timezone_names AS SELECT name, abbrev, to_seconds(offset_s) AS utc_offset, is_dst FROM tusk_time_zones();
CREATE VIEW pgc.pg_settings AS
  SELECT name, setting, NULL::VARCHAR AS unit, 'Session' AS category, short_desc, NULL::VARCHAR AS extra_desc, context, vartype, source, NULL::VARCHAR AS min_val, NULL::VARCHAR AS max_val,
    NULL::VARCHAR[] AS enumvals, boot_val, boot_val AS reset_val, NULL::VARCHAR AS sourcefile, NULL::INTEGER AS sourceline, false AS pending_restart
  FROM tusk_settings();
CREATE MACRO pgc.pg_show_all_settings() AS TABLE FROM pgc.pg_settings;
CREATE VIEW pgc.pg_stat_activity AS
  SELECT 5::UINTEGER AS datid, database AS datname, pid, NULL::INTEGER AS leader_pid, user_oid AS usesysid, user_name AS usename, application_name,
    nullif(client_addr, '') AS client_addr, NULL::VARCHAR AS client_hostname, nullif(client_port, 0) AS client_port,
    backend_start, xact_start, query_start, state_change, NULL::VARCHAR AS wait_event_type, NULL::VARCHAR AS wait_event, nullif(state, '') AS state,
    NULL::UINTEGER AS backend_xid, NULL::UINTEGER AS backend_xmin, NULL::BIGINT AS query_id, query, 'client backend' AS backend_type, progress, "rows"
  FROM tusk_activity();

-- Facts.
CREATE VIEW pgc.pg_am AS FROM (VALUES (2::UINTEGER, 'delta', 0::UINTEGER, 't', 2601::UINTEGER), (403, 'btree', 0, 'i', 2601)) AS t(oid, amname, amhandler, amtype, tableoid);
CREATE VIEW pgc.pg_collation AS
  SELECT oid::UINTEGER AS oid, name AS collname, 11::UINTEGER AS collnamespace, 10::UINTEGER AS collowner, provider AS collprovider,
    true AS collisdeterministic, -1::INTEGER AS collencoding,
    locale AS collcollate, locale AS collctype, NULL::VARCHAR AS colliculocale, NULL::VARCHAR AS collversion, 3456::UINTEGER AS tableoid, pgc.k_now() AS xmin
  FROM (VALUES (100, 'default', 'd', NULL), (950, 'C', 'c', 'C'), (951, 'POSIX', 'c', 'POSIX')) AS t(oid, name, provider, locale);
CREATE VIEW pgc.pg_language AS
  SELECT oid::UINTEGER AS oid, name AS lanname, 10::UINTEGER AS lanowner, false AS lanispl, trusted AS lanpltrusted, 0::UINTEGER AS lanplcallfoid,
    0::UINTEGER AS laninline,
    0::UINTEGER AS lanvalidator, NULL::VARCHAR[] AS lanacl, 2612::UINTEGER AS tableoid, pgc.k_now() AS xmin
  FROM (VALUES (12, 'internal', false), (14, 'sql', true)) AS t(oid, name, trusted);

-- PostgreSQL's own views on these.
CREATE VIEW pgc.pg_tables AS
  SELECT schema_name AS schemaname, name AS tablename, tusk_user_name(owner_oid) AS tableowner, NULL::VARCHAR AS tablespace, has_index AS hasindexes,
    false AS hasrules, has_foreign_keys AS hastriggers, false AS rowsecurity
  FROM tusk_relations() WHERE kind IN ('r', 'p');
CREATE VIEW pgc.pg_views AS
  SELECT schema_name AS schemaname, name AS viewname, tusk_user_name(owner_oid) AS viewowner, tusk_view_text(oid) AS definition
  FROM tusk_relations() WHERE kind = 'v';
CREATE VIEW pgc.pg_matviews AS
  SELECT schema_name AS schemaname, name AS matviewname, tusk_user_name(owner_oid) AS matviewowner, NULL::VARCHAR AS tablespace, has_index AS hasindexes,
    populated AS ispopulated, tusk_view_text(oid) AS definition
  FROM tusk_relations() WHERE kind = 'm';
CREATE VIEW pgc.pg_continuous_views AS
  SELECT schema_name AS schemaname, name AS matviewname, "owner" AS matviewowner, state, "error", gateway, batches, recomputations, late_rows,
    tusk_to_timestamp(committed_ms::DOUBLE / 1e3) AS last_commit, tusk_to_timestamp(watermark_us::DOUBLE / 1e6) AS watermark
  FROM tusk_continuous_views();
CREATE VIEW pgc.pg_models AS
  SELECT schema_name AS schemaname, name AS modelname, "owner" AS modelowner, version, model_type,
    tusk_to_timestamp(trained_ms::DOUBLE / 1e3) AS trained_at, training_rows, evaluation_rows, sources, "transform", "options", query
  FROM tusk_models();
CREATE VIEW pgc.pg_relation_names AS SELECT schema_name AS schemaname, name AS relname FROM tusk_relation_names();
CREATE VIEW pgc.pg_relation_sources AS
  SELECT schema_name AS schemaname, name AS relname, is_table, source_schema, source_name, source_location FROM tusk_relation_sources();
CREATE VIEW pgc.pg_relation_changes AS
  SELECT schema_name AS schemaname, name AS relname, kind AS relkind, tusk_to_timestamp(time_ms::DOUBLE / 1e3) AS changed_at, operation,
    user_name AS usename, version, table_id, populated AS ispopulated, read_versions
  FROM tusk_relation_changes();
CREATE VIEW pgc.pg_table_versions AS
  SELECT relation_oid AS relid, version, tusk_to_timestamp(time_ms::DOUBLE / 1e3) AS committed_at, operation, user_name AS usename, "statement"
  FROM tusk_table_versions();
CREATE VIEW pgc.pg_table_sources AS
  SELECT schema_name AS schemaname, name AS relname, source_schema, source_name, version FROM tusk_table_sources();
CREATE VIEW pgc.pg_indexes AS
  SELECT r.schema_name AS schemaname, r.name AS tablename, i.name AS indexname, NULL::VARCHAR AS tablespace, tusk_index_text(i.oid, 0) AS indexdef
  FROM tusk_indexes() AS i JOIN tusk_relations() AS r ON r.oid = i.relation_oid;
CREATE VIEW pgc.pg_stat_all_indexes AS
  SELECT r.oid AS relid, i.oid AS indexrelid, r.schema_name AS schemaname, r.name AS relname, i.name AS indexrelname, 0::BIGINT AS idx_scan,
    0::BIGINT AS idx_tup_read, 0::BIGINT AS idx_tup_fetch
  FROM tusk_indexes() AS i JOIN tusk_relations() AS r ON r.oid = i.relation_oid;
CREATE VIEW pgc.pg_stat_user_indexes AS FROM pgc.pg_stat_all_indexes;
CREATE MACRO pgc.pg_stat_get_numscans(index_oid) AS 0::BIGINT;
CREATE VIEW pgc.pg_stat_all_tables AS
  SELECT oid AS relid, schema_name AS schemaname, name AS relname, NULL::BIGINT AS seq_scan, NULL::BIGINT AS seq_tup_read, NULL::BIGINT AS idx_scan,
    NULL::BIGINT AS idx_tup_fetch,
    NULL::BIGINT AS n_tup_ins, NULL::BIGINT AS n_tup_upd, NULL::BIGINT AS n_tup_del, NULL::BIGINT AS n_tup_hot_upd,
    greatest(row_estimate, 0)::BIGINT AS n_live_tup,
    0::BIGINT AS n_dead_tup, 0::BIGINT AS n_mod_since_analyze, 0::BIGINT AS n_ins_since_vacuum, NULL::TIMESTAMPTZ AS last_vacuum,
    NULL::TIMESTAMPTZ AS last_autovacuum,
    NULL::TIMESTAMPTZ AS last_analyze, NULL::TIMESTAMPTZ AS last_autoanalyze, 0::BIGINT AS vacuum_count, 0::BIGINT AS autovacuum_count,
    0::BIGINT AS analyze_count,
    0::BIGINT AS autoanalyze_count
  FROM tusk_relations() WHERE kind IN ('r', 'p', 'm') AND oid >= 16384;
CREATE VIEW pgc.pg_stat_user_tables AS FROM pgc.pg_stat_all_tables;

-- Privileges. A user, object or column is given by its name or its number.
CREATE MACRO pgc.k_has(k_kind, k_who, k_object, k_column, k_privileges) AS
  tusk_has_privilege(k_kind, k_who::VARCHAR, k_object::VARCHAR, k_column::VARCHAR, k_privileges::VARCHAR);
CREATE MACRO pgc.has_schema_privilege(object, privilege) AS pgc.k_has('schema', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('schema', user_name, object, '', privilege);
CREATE MACRO pgc.has_table_privilege(object, privilege) AS pgc.k_has('table', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('table', user_name, object, '', privilege);
CREATE MACRO pgc.has_any_column_privilege(object, privilege) AS pgc.k_has('column', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('column', user_name, object, '', privilege);
CREATE MACRO pgc.has_sequence_privilege(object, privilege) AS pgc.k_has('sequence', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('sequence', user_name, object, '', privilege);
CREATE MACRO pgc.has_database_privilege(object, privilege) AS pgc.k_has('database', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('database', user_name, object, '', privilege);
CREATE MACRO pgc.has_function_privilege(object, privilege) AS pgc.k_has('function', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('function', user_name, object, '', privilege);
CREATE MACRO pgc.has_tablespace_privilege(object, privilege) AS pgc.k_has('tablespace', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('tablespace', user_name, object, '', privilege);
CREATE MACRO pgc.has_type_privilege(object, privilege) AS pgc.k_has('builtin', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('builtin', user_name, object, '', privilege);
CREATE MACRO pgc.k_has_usage(k_kind, k_who, k_object, k_privileges) AS
  pgc.k_has('builtin', k_who, k_object, '', k_privileges) AND tusk_has_usage(k_kind, k_object::VARCHAR, k_who::VARCHAR);
CREATE MACRO pgc.has_server_privilege(object, privilege) AS pgc.k_has_usage('server', tusk_session_user(), object, privilege),
  (user_name, object, privilege) AS pgc.k_has_usage('server', user_name, object, privilege);
CREATE MACRO pgc.has_foreign_data_wrapper_privilege(object, privilege) AS pgc.k_has_usage('wrapper', tusk_session_user(), object, privilege),
  (user_name, object, privilege) AS pgc.k_has_usage('wrapper', user_name, object, privilege);
CREATE MACRO pgc.has_language_privilege(object, privilege) AS pgc.k_has('builtin', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('builtin', user_name, object, '', privilege);
CREATE MACRO pgc.pg_has_role(object, privilege) AS pgc.k_has('role', tusk_session_user(), object, '', privilege),
  (user_name, object, privilege) AS pgc.k_has('role', user_name, object, '', privilege);
CREATE MACRO pgc.has_column_privilege(object, column_name, privilege) AS pgc.k_has('column', tusk_session_user(), object, column_name, privilege),
  (user_name, object, column_name, privilege) AS pgc.k_has('column', user_name, object, column_name, privilege);

-- The privileges that a NULL in a column such as relacl stands for. The kind of object is a letter, as for PostgreSQL's function.
CREATE MACRO pgc.k_acl_name(name) AS CASE WHEN regexp_full_match(name, '[A-Za-z0-9_]*') THEN name ELSE '"' || replace(name, '"', '""') || '"' END;
CREATE MACRO pgc.acldefault(kind, owner) AS list_transform(
  (MAP {'c': [], 'r': ['*arwdDxt'], 's': ['*rwU'], 'd': ['=Tc', '*CTc'], 'f': ['=X', '*X'], 'l': ['=U', '*U'], 'L': ['*rw'], 'n': ['*UC'], 't': ['*C'],
    'F': ['*U'], 'S': ['*U'], 'T': ['=U', '*U'], 'p': ['*sA']})[kind],
  lambda k_item: CASE WHEN k_item[1] = '*' THEN pgc.k_acl_name(tusk_user_name(owner)) ELSE '' END || '=' || k_item[2:] || '/' || pgc.k_acl_name(tusk_user_name(owner)));
CREATE MACRO pgc.k_acl_role(written) AS CASE WHEN written = '' THEN 0::UINTEGER ELSE pgc.regrole('"' || trim(written, '"') || '"') END;
CREATE MACRO pgc.aclexplode(items) AS flatten(list_transform(
  list_transform(items, lambda k_item: regexp_extract(k_item, '^(.*)=([A-Za-z]*)/(.*)$', ['grantee', 'letters', 'grantor'])),
  lambda k_parts: list_transform(string_split(k_parts['letters'], ''), lambda k_letter: {'grantor': pgc.k_acl_role(k_parts['grantor']),
    'grantee': pgc.k_acl_role(k_parts['grantee']), 'privilege_type': (MAP {'a': 'INSERT', 'r': 'SELECT', 'w': 'UPDATE', 'd': 'DELETE', 'D': 'TRUNCATE',
      'x': 'REFERENCES', 't': 'TRIGGER', 'X': 'EXECUTE', 'U': 'USAGE', 'C': 'CREATE', 'T': 'TEMPORARY', 'c': 'CONNECT'})[k_letter], 'is_grantable': false})));

-- What is in no schema but pg_catalog is always visible.
CREATE MACRO pgc.pg_operator_is_visible(object) AS true;
CREATE MACRO pgc.pg_opclass_is_visible(object) AS true;
CREATE MACRO pgc.pg_opfamily_is_visible(object) AS true;
CREATE MACRO pgc.pg_collation_is_visible(object) AS true;
CREATE MACRO pgc.pg_conversion_is_visible(object) AS true;
CREATE MACRO pgc.pg_statistics_obj_is_visible(object) AS true;
CREATE MACRO pgc.pg_ts_config_is_visible(object) AS true;
CREATE MACRO pgc.pg_ts_dict_is_visible(object) AS true;
CREATE MACRO pgc.pg_ts_parser_is_visible(object) AS true;
CREATE MACRO pgc.pg_ts_template_is_visible(object) AS true;

-- There is none of what these describe.
CREATE MACRO pgc.pg_relation_is_publishable(relation) AS false;
CREATE MACRO pgc.pg_get_statisticsobjdef(object) AS NULL::VARCHAR;
CREATE MACRO pgc.pg_get_statisticsobjdef_columns(object) AS NULL::VARCHAR;
CREATE MACRO pgc.pg_get_triggerdef(trigger_oid, pretty := false) AS NULL::VARCHAR;
CREATE MACRO pgc.pg_get_function_sqlbody(function_oid) AS NULL::VARCHAR;
CREATE MACRO pgc.pg_get_function_arg_default(function_oid, argument) AS NULL::VARCHAR;
CREATE MACRO pgc.pg_tablespace_location(tablespace) AS '';
CREATE MACRO pgc.pg_describe_object(class_oid, object, number) AS NULL::VARCHAR;
CREATE MACRO pgc.pg_is_other_temp_schema(schema_oid) AS false;
CREATE MACRO pgc.pg_advisory_unlock_all() AS CASE WHEN tusk_advisory('pg_advisory_unlock_all', '0') THEN '' END;
CREATE MACRO pgc.txid_current() AS epoch(now())::BIGINT;
CREATE MACRO pgc.pg_my_temp_schema() AS coalesce(pgc.to_regnamespace('pg_temp'), 0)::UINTEGER;
CREATE MACRO pgc.pg_is_in_recovery() AS false;
CREATE MACRO pgc.pg_is_wal_replay_paused() AS false;
CREATE MACRO pgc.pg_blocking_pids(pid) AS []::INTEGER[];
CREATE MACRO pgc.inet_server_addr() AS NULL::VARCHAR;
CREATE MACRO pgc.inet_server_port() AS NULL::INTEGER;

-- About the session.
CREATE MACRO pgc.current_schemas(implicit) AS tusk_current_schemas(implicit);
CREATE MACRO pgc.current_schema() AS tusk_current_schemas(false)[1];
CREATE MACRO pgc.current_database() AS tusk_database();
CREATE MACRO pgc.current_catalog() AS tusk_database();
CREATE MACRO pgc.version() AS 'PostgreSQL ' || tusk_setting('server_version') || ' (Tusk, DuckDB ' || system.main.version() || ')';
CREATE MACRO pgc.current_setting(setting_name) AS tusk_current_setting(setting_name, false), (setting_name, missing_ok) AS tusk_current_setting(setting_name, missing_ok);
CREATE MACRO pgc.pg_sleep(seconds) AS coalesce(sleep_ms((seconds * 1000)::BIGINT)::VARCHAR, '');
CREATE MACRO pgc.pg_backend_pid() AS tusk_process();
CREATE MACRO pgc.set_config(setting_name, new_value, is_local) AS tusk_set_config(CAST(setting_name AS VARCHAR), CAST(new_value AS VARCHAR), is_local);
CREATE MACRO pgc.pg_cancel_backend(pid) AS tusk_cancel(pid, false);
CREATE MACRO pgc.pg_terminate_backend(pid) AS tusk_cancel(pid, true);
CREATE MACRO pgc.getdatabaseencoding() AS 'UTF8';
CREATE MACRO pgc.pg_client_encoding() AS tusk_setting('client_encoding');
CREATE MACRO pgc.pg_encoding_to_char(encoding) AS CASE encoding WHEN 6 THEN 'UTF8' WHEN 0 THEN 'SQL_ASCII' WHEN 8 THEN 'LATIN1' ELSE '' END;
CREATE MACRO pgc.pg_char_to_encoding(encoding) AS CASE upper(replace(encoding, '-', '')) WHEN 'UTF8' THEN 6 WHEN 'SQL_ASCII' THEN 0 WHEN 'LATIN1' THEN 8 ELSE -1 END;

-- Of these things there are none, and clients ask for them.
CREATE TABLE pgc.pg_amop(oid UINTEGER, amopfamily UINTEGER, amoplefttype UINTEGER, amoprighttype UINTEGER, amopstrategy SMALLINT, amoppurpose VARCHAR,
  amopopr UINTEGER, amopmethod UINTEGER, amopsortfamily UINTEGER, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_amproc(oid UINTEGER, amprocfamily UINTEGER, amproclefttype UINTEGER, amprocrighttype UINTEGER, amprocnum SMALLINT,
  amproc UINTEGER, tableoid UINTEGER);
CREATE TABLE pgc.pg_auth_members(roleid UINTEGER, member UINTEGER, grantor UINTEGER, admin_option BOOLEAN);
CREATE TABLE pgc.pg_cast(oid UINTEGER, castsource UINTEGER, casttarget UINTEGER, castfunc UINTEGER, castcontext VARCHAR, castmethod VARCHAR,
  tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_conversion(oid UINTEGER, conname VARCHAR, connamespace UINTEGER, conowner UINTEGER, conforencoding INTEGER, contoencoding INTEGER,
  conproc UINTEGER, condefault BOOLEAN, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_cursors(name VARCHAR, statement VARCHAR, is_holdable BOOLEAN, is_binary BOOLEAN, is_scrollable BOOLEAN,
  creation_time TIMESTAMPTZ);
CREATE TABLE pgc.pg_db_role_setting(setdatabase UINTEGER, setrole UINTEGER, setconfig VARCHAR[]);
CREATE VIEW pgc.pg_default_acl AS
  SELECT oid, role_oid AS defaclrole, schema_oid AS defaclnamespace, object_type AS defaclobjtype, acl AS defaclacl, 826::UINTEGER AS tableoid
  FROM tusk_default_privileges();
CREATE TABLE pgc.pg_event_trigger(oid UINTEGER, evtname VARCHAR, evtevent VARCHAR, evtowner UINTEGER, evtfoid UINTEGER, evtenabled VARCHAR,
  evttags VARCHAR[], tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_group(groname VARCHAR, grosysid UINTEGER, grolist UINTEGER[]);
CREATE TABLE pgc.pg_init_privs(objoid UINTEGER, classoid UINTEGER, objsubid INTEGER, privtype VARCHAR, initprivs VARCHAR[]);
CREATE TABLE pgc.pg_largeobject(loid UINTEGER, pageno INTEGER, data BLOB);
CREATE TABLE pgc.pg_largeobject_metadata(oid UINTEGER, lomowner UINTEGER, lomacl VARCHAR[]);
CREATE TABLE pgc.pg_locks(locktype VARCHAR, database UINTEGER, relation UINTEGER, page INTEGER, tuple SMALLINT, virtualxid VARCHAR,
  transactionid UINTEGER, classid UINTEGER, objid UINTEGER, objsubid SMALLINT, virtualtransaction VARCHAR, pid INTEGER, mode VARCHAR, granted BOOLEAN,
  fastpath BOOLEAN, waitstart TIMESTAMPTZ);
CREATE TABLE pgc.pg_opclass(oid UINTEGER, opcmethod UINTEGER, opcname VARCHAR, opcnamespace UINTEGER, opcowner UINTEGER, opcfamily UINTEGER,
  opcintype UINTEGER, opcdefault BOOLEAN, opckeytype UINTEGER, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_opfamily(oid UINTEGER, opfmethod UINTEGER, opfname VARCHAR, opfnamespace UINTEGER, opfowner UINTEGER, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_parameter_acl(oid UINTEGER, parname VARCHAR, paracl VARCHAR[]);
CREATE TABLE pgc.pg_policies(schemaname VARCHAR, tablename VARCHAR, policyname VARCHAR, permissive VARCHAR, roles VARCHAR[], cmd VARCHAR,
  qual VARCHAR, with_check VARCHAR);
CREATE TABLE pgc.k_policy(oid UINTEGER, polname VARCHAR, polrelid UINTEGER, polcmd VARCHAR, polpermissive BOOLEAN, polroles UINTEGER[],
  polqual VARCHAR, polwithcheck VARCHAR, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_prepared_statements(name VARCHAR, statement VARCHAR, prepare_time TIMESTAMPTZ, parameter_types UINTEGER[], from_sql BOOLEAN,
  generic_plans BIGINT, custom_plans BIGINT);
CREATE TABLE pgc.pg_prepared_xacts(transaction UINTEGER, gid VARCHAR, prepared TIMESTAMPTZ, owner VARCHAR, database VARCHAR);
CREATE TABLE pgc.pg_publication(oid UINTEGER, pubname VARCHAR, pubowner UINTEGER, puballtables BOOLEAN, pubinsert BOOLEAN, pubupdate BOOLEAN,
  pubdelete BOOLEAN, pubtruncate BOOLEAN, pubviaroot BOOLEAN, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.k_publication_namespace(oid UINTEGER, pnpubid UINTEGER, pnnspid UINTEGER, tableoid UINTEGER);
CREATE TABLE pgc.k_publication_rel(oid UINTEGER, prpubid UINTEGER, prrelid UINTEGER, prqual VARCHAR, prattrs SMALLINT[], tableoid UINTEGER);
CREATE TABLE pgc.pg_publication_tables(pubname VARCHAR, schemaname VARCHAR, tablename VARCHAR, attnames VARCHAR[], rowfilter VARCHAR);
CREATE TABLE pgc.pg_range(rngtypid UINTEGER, rngsubtype UINTEGER, rngmultitypid UINTEGER, rngcollation UINTEGER, rngsubopc UINTEGER,
  rngcanonical UINTEGER, rngsubdiff UINTEGER);
CREATE TABLE pgc.pg_replication_slots(slot_name VARCHAR, plugin VARCHAR, slot_type VARCHAR, datoid UINTEGER, database VARCHAR, temporary BOOLEAN,
  active BOOLEAN, active_pid INTEGER, xmin UINTEGER, catalog_xmin UINTEGER, restart_lsn VARCHAR, confirmed_flush_lsn VARCHAR, wal_status VARCHAR,
  safe_wal_size BIGINT, two_phase BOOLEAN);
CREATE TABLE pgc.pg_rules(schemaname VARCHAR, tablename VARCHAR, rulename VARCHAR, definition VARCHAR);
CREATE VIEW pgc.pg_seclabel AS SELECT objoid, classoid, objsubid, provider, label FROM tusk_labels();
CREATE VIEW pgc.pg_seclabels AS SELECT * FROM tusk_labels();
CREATE TABLE pgc.pg_shdepend(dbid UINTEGER, classid UINTEGER, objid UINTEGER, objsubid INTEGER, refclassid UINTEGER, refobjid UINTEGER,
  deptype VARCHAR);
CREATE TABLE pgc.pg_shdescription(objoid UINTEGER, classoid UINTEGER, description VARCHAR);
CREATE TABLE pgc.pg_shseclabel(objoid UINTEGER, classoid UINTEGER, provider VARCHAR, label VARCHAR);
CREATE TABLE pgc.pg_stat_gssapi(pid INTEGER, gss_authenticated BOOLEAN, principal VARCHAR, encrypted BOOLEAN);
CREATE TABLE pgc.pg_stat_replication(pid INTEGER, usesysid UINTEGER, usename VARCHAR, application_name VARCHAR, client_addr VARCHAR,
  client_hostname VARCHAR, client_port INTEGER, backend_start TIMESTAMPTZ, backend_xmin UINTEGER, state VARCHAR, sent_lsn VARCHAR, write_lsn VARCHAR,
  flush_lsn VARCHAR, replay_lsn VARCHAR, write_lag INTERVAL, flush_lag INTERVAL, replay_lag INTERVAL, sync_priority INTEGER, sync_state VARCHAR,
  reply_time TIMESTAMPTZ);
CREATE TABLE pgc.pg_stat_ssl(pid INTEGER, ssl BOOLEAN, version VARCHAR, cipher VARCHAR, bits INTEGER, client_dn VARCHAR, client_serial DECIMAL(38,0),
  issuer_dn VARCHAR);
CREATE TABLE pgc.pg_statistic_ext(oid UINTEGER, stxrelid UINTEGER, stxname VARCHAR, stxnamespace UINTEGER, stxowner UINTEGER, stxstattarget INTEGER,
  stxkeys SMALLINT[], stxkind VARCHAR[], stxexprs VARCHAR, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_stats(schemaname VARCHAR, tablename VARCHAR, attname VARCHAR, inherited BOOLEAN, null_frac FLOAT, avg_width INTEGER,
  n_distinct FLOAT, most_common_vals VARCHAR, most_common_freqs FLOAT[], histogram_bounds VARCHAR, correlation FLOAT, most_common_elems VARCHAR,
  most_common_elem_freqs FLOAT[], elem_count_histogram FLOAT[]);
CREATE TABLE pgc.pg_transform(oid UINTEGER, trftype UINTEGER, trflang UINTEGER, trffromsql UINTEGER, trftosql UINTEGER, tableoid UINTEGER);
CREATE TABLE pgc.k_trigger(oid UINTEGER, tgrelid UINTEGER, tgparentid UINTEGER, tgname VARCHAR, tgfoid UINTEGER, tgtype SMALLINT, tgenabled VARCHAR,
  tgisinternal BOOLEAN, tgconstrrelid UINTEGER, tgconstrindid UINTEGER, tgconstraint UINTEGER, tgdeferrable BOOLEAN, tginitdeferred BOOLEAN,
  tgnargs SMALLINT, tgattr SMALLINT[], tgargs BLOB, tgqual VARCHAR, tgoldtable VARCHAR, tgnewtable VARCHAR, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_ts_config(oid UINTEGER, cfgname VARCHAR, cfgnamespace UINTEGER, cfgowner UINTEGER, cfgparser UINTEGER, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_ts_config_map(mapcfg UINTEGER, maptokentype INTEGER, mapseqno INTEGER, mapdict UINTEGER);
CREATE TABLE pgc.pg_ts_dict(oid UINTEGER, dictname VARCHAR, dictnamespace UINTEGER, dictowner UINTEGER, dicttemplate UINTEGER, dictinitoption VARCHAR,
  tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_ts_parser(oid UINTEGER, prsname VARCHAR, prsnamespace UINTEGER, prsstart UINTEGER, prstoken UINTEGER, prsend UINTEGER,
  prsheadline UINTEGER, prslextype UINTEGER, tableoid UINTEGER, xmin UINTEGER);
CREATE TABLE pgc.pg_ts_template(oid UINTEGER, tmplname VARCHAR, tmplnamespace UINTEGER, tmplinit UINTEGER, tmpllexize UINTEGER, tableoid UINTEGER, xmin UINTEGER);
-- Describing a table joins these with pg_class. The planner drops such a join only if it can see that they are empty.
CREATE VIEW pgc.pg_policy AS FROM pgc.k_policy WHERE false;
CREATE VIEW pgc.pg_publication_namespace AS FROM pgc.k_publication_namespace WHERE false;
CREATE VIEW pgc.pg_publication_rel AS FROM pgc.k_publication_rel WHERE false;
CREATE VIEW pgc.pg_trigger AS FROM pgc.k_trigger WHERE false;

-- information_schema.
CREATE VIEW information_schema_tusk.information_schema_catalog_name AS SELECT tusk_database() AS catalog_name;
CREATE VIEW information_schema_tusk.schemata AS
  SELECT tusk_database() AS catalog_name, nspname AS schema_name, pgc.pg_get_userbyid(nspowner) AS schema_owner, NULL::VARCHAR AS default_character_set_catalog,
    NULL::VARCHAR AS default_character_set_schema, NULL::VARCHAR AS default_character_set_name, NULL::VARCHAR AS sql_path
  FROM pgc.pg_namespace;
CREATE VIEW information_schema_tusk.tables AS
  SELECT tusk_database() AS table_catalog, schema_name AS table_schema, name AS table_name,
    CASE WHEN temporary THEN 'LOCAL TEMPORARY' WHEN kind = 'v' THEN 'VIEW' WHEN kind = 'f' THEN 'FOREIGN' ELSE 'BASE TABLE' END AS table_type,
    NULL::VARCHAR AS self_referencing_column_name, NULL::VARCHAR AS reference_generation, NULL::VARCHAR AS user_defined_type_catalog,
    NULL::VARCHAR AS user_defined_type_schema, NULL::VARCHAR AS user_defined_type_name,
    CASE WHEN kind IN ('r', 'p') THEN 'YES' ELSE 'NO' END AS is_insertable_into, 'NO' AS is_typed, NULL::VARCHAR AS commit_action
  FROM tusk_relations() WHERE kind IN ('r', 'p', 'v', 'f');
CREATE VIEW information_schema_tusk.views AS
  SELECT tusk_database() AS table_catalog, schema_name AS table_schema, name AS table_name, tusk_view_text(oid) AS view_definition, 'NONE' AS check_option,
    'NO' AS is_updatable, 'NO' AS is_insertable_into, 'NO' AS is_trigger_updatable, 'NO' AS is_trigger_deletable, 'NO' AS is_trigger_insertable_into
  FROM tusk_relations() WHERE kind = 'v' AND oid >= 16384;
CREATE VIEW information_schema_tusk.view_table_usage AS
  SELECT DISTINCT tusk_database() AS view_catalog, v.schema_name AS view_schema, v.name AS view_name, tusk_database() AS table_catalog,
    t.schema_name AS table_schema, t.name AS table_name
  FROM tusk_relations() AS v JOIN tusk_dependencies() AS d ON d.objid = v.rule_oid AND d.deptype = 'n' JOIN tusk_relations() AS t ON t.oid = d.refobjid
  WHERE v.kind = 'v' AND t.kind IN ('r', 'p', 'v', 'f');
CREATE VIEW information_schema_tusk.view_column_usage AS
  SELECT tusk_database() AS view_catalog, v.schema_name AS view_schema, v.name AS view_name, tusk_database() AS table_catalog,
    t.schema_name AS table_schema, t.name AS table_name, c.name AS column_name
  FROM tusk_relations() AS v JOIN tusk_dependencies() AS d ON d.objid = v.rule_oid AND d.deptype = 'n' JOIN tusk_relations() AS t ON t.oid = d.refobjid
    JOIN tusk_columns() AS c ON c.relation_oid = t.oid AND c.number = d.refobjsubid
  WHERE v.kind = 'v' AND t.kind IN ('r', 'p', 'v', 'f');
CREATE VIEW information_schema_tusk.column_udt_usage AS
  SELECT udt_catalog, udt_schema, udt_name, table_catalog, table_schema, table_name, column_name FROM information_schema_tusk.columns;
CREATE VIEW information_schema_tusk.column_domain_usage AS
  SELECT domain_catalog, domain_schema, domain_name, table_catalog, table_schema, table_name, column_name FROM information_schema_tusk.columns
  WHERE domain_name IS NOT NULL;
CREATE VIEW information_schema_tusk.foreign_tables AS
  SELECT tusk_database() AS foreign_table_catalog, schema_name AS foreign_table_schema, name AS foreign_table_name,
    tusk_database() AS foreign_server_catalog, srvname AS foreign_server_name
  FROM tusk_relations() AS r JOIN pgc.pg_foreign_table ON ftrelid = r.oid JOIN pgc.pg_foreign_server AS s ON s.oid = ftserver;
CREATE VIEW information_schema_tusk.foreign_table_options AS
  SELECT tusk_database() AS foreign_table_catalog, schema_name AS foreign_table_schema, name AS foreign_table_name,
    unnest(pgc.k_options(ftoptions), recursive := true)
  FROM tusk_relations() JOIN pgc.pg_foreign_table ON ftrelid = oid;

CREATE MACRO information_schema_tusk._pg_char_max_length(type_oid, modifier) AS CASE WHEN type_oid IN (1042, 1043) AND modifier > 0 THEN modifier - 4 END;
CREATE MACRO information_schema_tusk._pg_numeric_precision(type_oid, modifier) AS CASE type_oid WHEN 21 THEN 16 WHEN 23 THEN 32 WHEN 20 THEN 64
  WHEN 700 THEN 24 WHEN 701 THEN 53 WHEN 1700 THEN CASE WHEN modifier > 0 THEN ((modifier - 4) >> 16) & 65535 END END;
CREATE MACRO information_schema_tusk._pg_numeric_scale(type_oid, modifier) AS CASE WHEN type_oid IN (21, 23, 20) THEN 0
  WHEN type_oid = 1700 AND modifier > 0 THEN ((modifier - 4) & 2047) - 2 * ((modifier - 4) & 1024) END;
CREATE MACRO information_schema_tusk._pg_datetime_precision(type_oid, modifier) AS CASE WHEN type_oid = 1082 THEN 0
  WHEN type_oid IN (1083, 1114, 1184, 1266, 1186) THEN CASE WHEN modifier < 0 OR modifier & 65535 = 65535 THEN 6 ELSE modifier & 65535 END END;
-- For each type: itself, and the type that information_schema shows, which for a domain is its base type.
CREATE VIEW information_schema_tusk.k_type AS
  SELECT t.oid AS k_oid, b.oid AS k_base, t.base_modifier AS k_modifier, t.kind = 'd' AS k_is_domain, t.name AS k_name, t.schema_oid AS k_schema,
    t.not_null AS k_not_null, t.default_text AS k_default, b.name AS k_base_name, b.schema_oid AS k_base_schema,
    CASE WHEN b.category = 'A' THEN 'ARRAY' WHEN b.schema_oid = 11 THEN pgc.format_type(b.oid, NULL) ELSE 'USER-DEFINED' END AS k_data_type
  FROM tusk_types() AS t JOIN tusk_types() AS b ON b.oid = CASE WHEN t.kind = 'd' THEN t.base_oid ELSE t.oid END;
CREATE MACRO information_schema_tusk.k_octets(type_oid, modifier) AS
  CASE WHEN type_oid IN (25, 1042, 1043) THEN CASE WHEN modifier > 0 THEN least((modifier::BIGINT - 4) * 4, 1073741824) ELSE 1073741824 END END::INTEGER;
CREATE MACRO information_schema_tusk.k_radix(type_oid) AS CASE WHEN type_oid IN (21, 23, 20, 700, 701) THEN 2 WHEN type_oid = 1700 THEN 10 END;
CREATE VIEW information_schema_tusk.columns AS
  SELECT tusk_database() AS table_catalog, r.schema_name AS table_schema, r.name AS table_name, c.name AS column_name, c.number::INTEGER AS ordinal_position,
    d.expression AS column_default, CASE WHEN c.not_null OR k_not_null THEN 'NO' ELSE 'YES' END AS is_nullable, k_data_type AS data_type,
    information_schema_tusk._pg_char_max_length(k_base, greatest(c.type_modifier, k_modifier)) AS character_maximum_length,
    information_schema_tusk.k_octets(k_base, greatest(c.type_modifier, k_modifier)) AS character_octet_length,
    information_schema_tusk._pg_numeric_precision(k_base, greatest(c.type_modifier, k_modifier)) AS numeric_precision,
    information_schema_tusk.k_radix(k_base) AS numeric_precision_radix,
    information_schema_tusk._pg_numeric_scale(k_base, greatest(c.type_modifier, k_modifier)) AS numeric_scale,
    information_schema_tusk._pg_datetime_precision(k_base, greatest(c.type_modifier, k_modifier)) AS datetime_precision,
    NULL::VARCHAR AS interval_type, NULL::INTEGER AS interval_precision, NULL::VARCHAR AS character_set_catalog, NULL::VARCHAR AS character_set_schema,
    NULL::VARCHAR AS character_set_name, NULL::VARCHAR AS collation_catalog, NULL::VARCHAR AS collation_schema, NULL::VARCHAR AS collation_name,
    CASE WHEN k_is_domain THEN tusk_database() END AS domain_catalog, CASE WHEN k_is_domain THEN tusk_schema_name(k_schema) END AS domain_schema,
    CASE WHEN k_is_domain THEN k_name END AS domain_name, tusk_database() AS udt_catalog, tusk_schema_name(k_base_schema) AS udt_schema,
    k_base_name AS udt_name, NULL::VARCHAR AS scope_catalog, NULL::VARCHAR AS scope_schema, NULL::VARCHAR AS scope_name,
    NULL::INTEGER AS maximum_cardinality, c.number::VARCHAR AS dtd_identifier, 'NO' AS is_self_referencing,
    CASE WHEN c.identity_kind = '' THEN 'NO' ELSE 'YES' END AS is_identity,
    CASE c.identity_kind WHEN 'a' THEN 'ALWAYS' WHEN 'd' THEN 'BY DEFAULT' END AS identity_generation, s.start::VARCHAR AS identity_start,
    s.increment::VARCHAR AS identity_increment, s.highest::VARCHAR AS identity_maximum, s.lowest::VARCHAR AS identity_minimum,
    CASE WHEN s.cycles THEN 'YES' ELSE 'NO' END AS identity_cycle, 'NEVER' AS is_generated, NULL::VARCHAR AS generation_expression,
    CASE WHEN r.kind IN ('r', 'p') THEN 'YES' ELSE 'NO' END AS is_updatable
  -- Privileges are looked up only for the relations of others, and for single columns only if the relation has none.
  FROM (SELECT *, CASE WHEN oid < 16384 OR pgc.pg_get_userbyid(owner_oid) = tusk_session_user() THEN true
    ELSE pgc.has_table_privilege(oid, 'SELECT, INSERT, UPDATE, REFERENCES') END AS k_has_all FROM tusk_relations()) AS r
  JOIN tusk_columns() AS c ON c.relation_oid = r.oid LEFT JOIN information_schema_tusk.k_type ON k_oid = c.type_oid
  LEFT JOIN tusk_defaults() AS d ON d.relation_oid = c.relation_oid AND d.number = c.number
  LEFT JOIN tusk_sequences() AS s ON s.relation_oid = c.identity_sequence
  -- Unlike PostgreSQL, the releases list the columns of sequences here.
  WHERE r.kind IN ('r', 'p', 'v', 'f', 'S') AND CASE WHEN k_has_all THEN true ELSE pgc.has_column_privilege(r.oid, c.number, 'SELECT') END;
CREATE VIEW information_schema_tusk.domains AS
  SELECT tusk_database() AS domain_catalog, tusk_schema_name(k_schema) AS domain_schema, k_name AS domain_name, k_data_type AS data_type,
    information_schema_tusk._pg_char_max_length(k_base, k_modifier) AS character_maximum_length,
    information_schema_tusk.k_octets(k_base, k_modifier) AS character_octet_length, NULL::VARCHAR AS character_set_catalog,
    NULL::VARCHAR AS character_set_schema, NULL::VARCHAR AS character_set_name, NULL::VARCHAR AS collation_catalog, NULL::VARCHAR AS collation_schema,
    NULL::VARCHAR AS collation_name, information_schema_tusk._pg_numeric_precision(k_base, k_modifier) AS numeric_precision,
    information_schema_tusk.k_radix(k_base) AS numeric_precision_radix, information_schema_tusk._pg_numeric_scale(k_base, k_modifier) AS numeric_scale,
    information_schema_tusk._pg_datetime_precision(k_base, k_modifier) AS datetime_precision, NULL::VARCHAR AS interval_type,
    NULL::INTEGER AS interval_precision, k_default AS domain_default, tusk_database() AS udt_catalog, tusk_schema_name(k_base_schema) AS udt_schema,
    k_base_name AS udt_name, NULL::VARCHAR AS scope_catalog, NULL::VARCHAR AS scope_schema, NULL::VARCHAR AS scope_name,
    NULL::INTEGER AS maximum_cardinality, '1' AS dtd_identifier
  FROM information_schema_tusk.k_type WHERE k_is_domain;
CREATE VIEW information_schema_tusk.domain_constraints AS
  SELECT tusk_database() AS constraint_catalog, tusk_schema_name(k.schema_oid) AS constraint_schema, k.name AS constraint_name,
    tusk_database() AS domain_catalog, tusk_schema_name(t.schema_oid) AS domain_schema, t.name AS domain_name, 'NO' AS is_deferrable,
    'NO' AS initially_deferred
  FROM tusk_constraints() AS k JOIN tusk_types() AS t ON t.oid = k.domain_oid WHERE k.relation_oid = 0;

CREATE VIEW information_schema_tusk.table_constraints AS
  SELECT tusk_database() AS constraint_catalog, r.schema_name AS constraint_schema, k.name AS constraint_name, tusk_database() AS table_catalog,
    r.schema_name AS table_schema, r.name AS table_name,
    CASE k.kind WHEN 'c' THEN 'CHECK' WHEN 'p' THEN 'PRIMARY KEY' WHEN 'f' THEN 'FOREIGN KEY' ELSE 'UNIQUE' END AS constraint_type,
    CASE WHEN k.is_deferrable THEN 'YES' ELSE 'NO' END AS is_deferrable, CASE WHEN k.is_deferred THEN 'YES' ELSE 'NO' END AS initially_deferred,
    CASE WHEN k.is_enforced THEN 'YES' ELSE 'NO' END AS enforced,
    CASE WHEN k.kind = 'u' THEN CASE WHEN i.nulls_not_distinct THEN 'NO' ELSE 'YES' END END AS nulls_distinct
  FROM tusk_constraints() AS k JOIN tusk_relations() AS r ON r.oid = k.relation_oid
  LEFT JOIN tusk_indexes() AS i ON i.relation_oid = k.relation_oid AND i.oid = k.index_oid;
CREATE VIEW information_schema_tusk.check_constraints AS
  SELECT tusk_database() AS constraint_catalog, tusk_schema_name(schema_oid) AS constraint_schema, name AS constraint_name,
    '(' || expression || ')' AS check_clause
  FROM tusk_constraints() WHERE kind = 'c';
CREATE VIEW information_schema_tusk.referential_constraints AS
  SELECT tusk_database() AS constraint_catalog, tusk_schema_name(k.schema_oid) AS constraint_schema, k.name AS constraint_name,
    tusk_database() AS unique_constraint_catalog, r.schema_name AS unique_constraint_schema, k.referenced_key AS unique_constraint_name,
    CASE k.match_kind WHEN 'f' THEN 'FULL' ELSE 'NONE' END AS match_option, k_rules[k.on_update] AS update_rule, k_rules[k.on_delete] AS delete_rule
  FROM tusk_constraints() AS k LEFT JOIN tusk_relations() AS r ON r.oid = k.referenced_oid,
    (SELECT MAP {'a': 'NO ACTION', 'r': 'RESTRICT', 'c': 'CASCADE', 'n': 'SET NULL', 'd': 'SET DEFAULT'} AS k_rules)
  WHERE k.kind = 'f';
CREATE VIEW information_schema_tusk.key_column_usage AS
  SELECT tusk_database() AS constraint_catalog, r.schema_name AS constraint_schema, k.name AS constraint_name, tusk_database() AS table_catalog,
    r.schema_name AS table_schema, r.name AS table_name, c.name AS column_name, list_position(k.column_numbers, c.number)::INTEGER AS ordinal_position,
    list_position(i.column_numbers, k.referenced_numbers[list_position(k.column_numbers, c.number)])::INTEGER AS position_in_unique_constraint
  FROM tusk_constraints() AS k JOIN tusk_relations() AS r ON r.oid = k.relation_oid
  JOIN tusk_columns() AS c ON c.relation_oid = k.relation_oid AND list_contains(k.column_numbers, c.number)
  LEFT JOIN tusk_indexes() AS i ON i.oid = k.index_oid WHERE k.kind <> 'c';
-- For a foreign key, these two show what it refers to.
CREATE VIEW information_schema_tusk.constraint_column_usage AS
  SELECT tusk_database() AS table_catalog, r.schema_name AS table_schema, r.name AS table_name, c.name AS column_name, tusk_database() AS constraint_catalog,
    tusk_schema_name(k.schema_oid) AS constraint_schema, k.name AS constraint_name
  FROM tusk_constraints() AS k JOIN tusk_relations() AS r ON r.oid = CASE k.kind WHEN 'f' THEN k.referenced_oid ELSE k.relation_oid END
  JOIN tusk_columns() AS c ON c.relation_oid = r.oid AND list_contains(coalesce(k.referenced_numbers, k.column_numbers), c.number);
CREATE VIEW information_schema_tusk.constraint_table_usage AS
  SELECT tusk_database() AS table_catalog, r.schema_name AS table_schema, r.name AS table_name, tusk_database() AS constraint_catalog,
    tusk_schema_name(k.schema_oid) AS constraint_schema, k.name AS constraint_name
  FROM tusk_constraints() AS k JOIN tusk_relations() AS r ON r.oid = CASE k.kind WHEN 'f' THEN k.referenced_oid ELSE k.relation_oid END
  WHERE k.kind <> 'c';

-- As PostgreSQL does, only what the user has granted or been granted.
CREATE VIEW information_schema_tusk.column_privileges AS
  SELECT pgc.pg_get_userbyid(r.owner_oid) AS grantor, CASE g.user_name WHEN 'public' THEN 'PUBLIC' ELSE g.user_name END AS grantee,
    tusk_database() AS table_catalog, r.schema_name AS table_schema, r.name AS table_name, g.column_name, 'SELECT' AS privilege_type, 'NO' AS is_grantable
  FROM tusk_column_grants() AS g JOIN tusk_relations() AS r ON r.oid = g.relation_oid
  WHERE tusk_session_user() IN (g.user_name, pgc.pg_get_userbyid(r.owner_oid)) OR g.user_name = 'public' OR pgc.pg_has_role(r.owner_oid, 'USAGE')
  UNION SELECT g.grantor, g.grantee, tusk_database(), g.schema_name, g.relation_name, c.name, g.privilege_type, g.is_grantable
  FROM tusk_grants() AS g JOIN tusk_columns() AS c ON c.relation_oid = g.relation_oid
  WHERE NOT g.is_sequence AND g.privilege_type IN ('SELECT', 'INSERT', 'UPDATE', 'REFERENCES');
CREATE VIEW information_schema_tusk.table_privileges AS
  SELECT grantor, grantee, tusk_database() AS table_catalog, schema_name AS table_schema, relation_name AS table_name, privilege_type, is_grantable,
    CASE privilege_type WHEN 'SELECT' THEN 'YES' ELSE 'NO' END AS with_hierarchy
  FROM tusk_grants() WHERE NOT is_sequence;
CREATE VIEW information_schema_tusk.usage_privileges AS
  SELECT grantor, grantee, tusk_database() AS object_catalog, schema_name AS object_schema, relation_name AS object_name, 'SEQUENCE' AS object_type,
    privilege_type, is_grantable
  FROM tusk_grants() WHERE privilege_type = 'USAGE';
CREATE VIEW information_schema_tusk.role_table_grants AS
  FROM information_schema_tusk.table_privileges WHERE grantee <> 'PUBLIC' OR pgc.pg_has_role(grantor, 'USAGE');
CREATE VIEW information_schema_tusk.role_column_grants AS
  FROM information_schema_tusk.column_privileges WHERE grantee <> 'PUBLIC' OR pgc.pg_has_role(grantor, 'USAGE');
CREATE VIEW information_schema_tusk.role_usage_grants AS
  FROM information_schema_tusk.usage_privileges WHERE grantee <> 'PUBLIC' OR pgc.pg_has_role(grantor, 'USAGE');
CREATE VIEW information_schema_tusk.enabled_roles AS SELECT name AS role_name FROM pgc.k_users WHERE pgc.pg_has_role(name, 'USAGE');
CREATE VIEW information_schema_tusk.sequences AS
  SELECT tusk_database() AS sequence_catalog, s.schema_name AS sequence_schema, s.name AS sequence_name, pgc.format_type(s.type_oid, NULL) AS data_type,
    CASE s.type_oid WHEN 21 THEN 16 WHEN 23 THEN 32 ELSE 64 END::INTEGER AS numeric_precision, 2::INTEGER AS numeric_precision_radix,
    0::INTEGER AS numeric_scale, s.start::VARCHAR AS start_value, s.lowest::VARCHAR AS minimum_value, s.highest::VARCHAR AS maximum_value,
    s.increment::VARCHAR AS increment, CASE WHEN s.cycles THEN 'YES' ELSE 'NO' END AS cycle_option
  FROM tusk_sequences() AS s;

-- Of these, too, there are none.
CREATE TABLE information_schema_tusk.applicable_roles(grantee VARCHAR, role_name VARCHAR, is_grantable VARCHAR);
CREATE TABLE information_schema_tusk.attributes(udt_catalog VARCHAR, udt_schema VARCHAR, udt_name VARCHAR, attribute_name VARCHAR,
  ordinal_position INTEGER, attribute_default VARCHAR, is_nullable VARCHAR, data_type VARCHAR, character_maximum_length INTEGER,
  character_octet_length INTEGER, character_set_catalog VARCHAR, character_set_schema VARCHAR, character_set_name VARCHAR, collation_catalog VARCHAR,
  collation_schema VARCHAR, collation_name VARCHAR, numeric_precision INTEGER, numeric_precision_radix INTEGER, numeric_scale INTEGER,
  datetime_precision INTEGER, interval_type VARCHAR, interval_precision INTEGER, attribute_udt_catalog VARCHAR, attribute_udt_schema VARCHAR,
  attribute_udt_name VARCHAR, scope_catalog VARCHAR, scope_schema VARCHAR, scope_name VARCHAR, maximum_cardinality INTEGER, dtd_identifier VARCHAR,
  is_derived_reference_attribute VARCHAR);
CREATE TABLE information_schema_tusk.collations(collation_catalog VARCHAR, collation_schema VARCHAR, collation_name VARCHAR, pad_attribute VARCHAR);
CREATE TABLE information_schema_tusk.element_types(object_catalog VARCHAR, object_schema VARCHAR, object_name VARCHAR, object_type VARCHAR,
  collection_type_identifier VARCHAR, data_type VARCHAR, character_maximum_length INTEGER, character_octet_length INTEGER,
  character_set_catalog VARCHAR, character_set_schema VARCHAR, character_set_name VARCHAR, collation_catalog VARCHAR, collation_schema VARCHAR,
  collation_name VARCHAR, numeric_precision INTEGER, numeric_precision_radix INTEGER, numeric_scale INTEGER, datetime_precision INTEGER,
  interval_type VARCHAR, interval_precision INTEGER, domain_default VARCHAR, udt_catalog VARCHAR, udt_schema VARCHAR, udt_name VARCHAR,
  scope_catalog VARCHAR, scope_schema VARCHAR, scope_name VARCHAR, maximum_cardinality INTEGER, dtd_identifier VARCHAR);
CREATE TABLE information_schema_tusk.k_parameters(specific_catalog VARCHAR, specific_schema VARCHAR, specific_name VARCHAR, ordinal_position INTEGER,
  parameter_mode VARCHAR, is_result VARCHAR, as_locator VARCHAR, parameter_name VARCHAR, data_type VARCHAR, character_maximum_length INTEGER,
  character_octet_length INTEGER, character_set_catalog VARCHAR, character_set_schema VARCHAR, character_set_name VARCHAR, collation_catalog VARCHAR,
  collation_schema VARCHAR, collation_name VARCHAR, numeric_precision INTEGER, numeric_precision_radix INTEGER, numeric_scale INTEGER,
  datetime_precision INTEGER, interval_type VARCHAR, interval_precision INTEGER, udt_catalog VARCHAR, udt_schema VARCHAR, udt_name VARCHAR,
  scope_catalog VARCHAR, scope_schema VARCHAR, scope_name VARCHAR, maximum_cardinality INTEGER, dtd_identifier VARCHAR, parameter_default VARCHAR);
CREATE TABLE information_schema_tusk.k_routines(specific_catalog VARCHAR, specific_schema VARCHAR, specific_name VARCHAR, routine_catalog VARCHAR,
  routine_schema VARCHAR, routine_name VARCHAR, routine_type VARCHAR, module_catalog VARCHAR, module_schema VARCHAR, module_name VARCHAR,
  udt_catalog VARCHAR, udt_schema VARCHAR, udt_name VARCHAR, data_type VARCHAR, character_maximum_length INTEGER, character_octet_length INTEGER,
  character_set_catalog VARCHAR, character_set_schema VARCHAR, character_set_name VARCHAR, collation_catalog VARCHAR, collation_schema VARCHAR,
  collation_name VARCHAR, numeric_precision INTEGER, numeric_precision_radix INTEGER, numeric_scale INTEGER, datetime_precision INTEGER,
  interval_type VARCHAR, interval_precision INTEGER, type_udt_catalog VARCHAR, type_udt_schema VARCHAR, type_udt_name VARCHAR, scope_catalog VARCHAR,
  scope_schema VARCHAR, scope_name VARCHAR, maximum_cardinality INTEGER, dtd_identifier VARCHAR, routine_body VARCHAR, routine_definition VARCHAR,
  external_name VARCHAR, external_language VARCHAR, parameter_style VARCHAR, is_deterministic VARCHAR, sql_data_access VARCHAR, is_null_call VARCHAR,
  sql_path VARCHAR, schema_level_routine VARCHAR, max_dynamic_result_sets INTEGER, is_user_defined_cast VARCHAR, is_implicitly_invocable VARCHAR,
  security_type VARCHAR, to_sql_specific_catalog VARCHAR, to_sql_specific_schema VARCHAR, to_sql_specific_name VARCHAR, as_locator VARCHAR,
  created TIMESTAMPTZ, last_altered TIMESTAMPTZ, new_savepoint_level VARCHAR, is_udt_dependent VARCHAR, result_cast_from_data_type VARCHAR,
  result_cast_as_locator VARCHAR, result_cast_char_max_length INTEGER, result_cast_char_octet_length INTEGER, result_cast_char_set_catalog VARCHAR,
  result_cast_char_set_schema VARCHAR, result_cast_char_set_name VARCHAR, result_cast_collation_catalog VARCHAR, result_cast_collation_schema VARCHAR,
  result_cast_collation_name VARCHAR, result_cast_numeric_precision INTEGER, result_cast_numeric_precision_radix INTEGER,
  result_cast_numeric_scale INTEGER, result_cast_datetime_precision INTEGER, result_cast_interval_type VARCHAR,
  result_cast_interval_precision INTEGER, result_cast_type_udt_catalog VARCHAR, result_cast_type_udt_schema VARCHAR,
  result_cast_type_udt_name VARCHAR, result_cast_scope_catalog VARCHAR, result_cast_scope_schema VARCHAR, result_cast_scope_name VARCHAR,
  result_cast_maximum_cardinality INTEGER, result_cast_dtd_identifier VARCHAR);
CREATE TABLE information_schema_tusk.triggers(trigger_catalog VARCHAR, trigger_schema VARCHAR, trigger_name VARCHAR, event_manipulation VARCHAR,
  event_object_catalog VARCHAR, event_object_schema VARCHAR, event_object_table VARCHAR, action_order INTEGER, action_condition VARCHAR,
  action_statement VARCHAR, action_orientation VARCHAR, action_timing VARCHAR, action_reference_old_table VARCHAR, action_reference_new_table VARCHAR,
  action_reference_old_row VARCHAR, action_reference_new_row VARCHAR, created TIMESTAMPTZ);
CREATE TABLE information_schema_tusk.user_defined_types(user_defined_type_catalog VARCHAR, user_defined_type_schema VARCHAR,
  user_defined_type_name VARCHAR, user_defined_type_category VARCHAR, is_instantiable VARCHAR, is_final VARCHAR, ordering_form VARCHAR,
  ordering_category VARCHAR, ordering_routine_catalog VARCHAR, ordering_routine_schema VARCHAR, ordering_routine_name VARCHAR, reference_type VARCHAR,
  data_type VARCHAR, character_maximum_length INTEGER, character_octet_length INTEGER, character_set_catalog VARCHAR, character_set_schema VARCHAR,
  character_set_name VARCHAR, collation_catalog VARCHAR, collation_schema VARCHAR, collation_name VARCHAR, numeric_precision INTEGER,
  numeric_precision_radix INTEGER, numeric_scale INTEGER, datetime_precision INTEGER, interval_type VARCHAR, interval_precision INTEGER,
  source_dtd_identifier VARCHAR, ref_dtd_identifier VARCHAR);

-- The tables k_routines and k_parameters supply the columns that are always NULL.
CREATE VIEW information_schema_tusk.routines AS FROM information_schema_tusk.k_routines UNION ALL BY NAME
  SELECT tusk_database() AS specific_catalog, tusk_schema_name(schema_oid) AS specific_schema, name || '_' || oid AS specific_name,
    tusk_database() AS routine_catalog, tusk_schema_name(schema_oid) AS routine_schema, name AS routine_name, 'FUNCTION' AS routine_type,
    k_data_type AS data_type, tusk_database() AS type_udt_catalog, tusk_schema_name(k_base_schema) AS type_udt_schema, k_base_name AS type_udt_name,
    '0' AS dtd_identifier, 'SQL' AS routine_body, body AS routine_definition, 'SQL' AS external_language, 'GENERAL' AS parameter_style,
    CASE volatility WHEN 'i' THEN 'YES' ELSE 'NO' END AS is_deterministic, 'MODIFIES' AS sql_data_access,
    CASE WHEN is_strict THEN 'YES' ELSE 'NO' END AS is_null_call, 'YES' AS schema_level_routine, 0 AS max_dynamic_result_sets,
    'INVOKER' AS security_type, 'NO' AS as_locator, 'NO' AS is_udt_dependent
  FROM tusk_functions() JOIN information_schema_tusk.k_type ON k_oid = result_oid WHERE is_sql;
CREATE VIEW information_schema_tusk.parameters AS FROM information_schema_tusk.k_parameters UNION ALL BY NAME
  SELECT tusk_database() AS specific_catalog, tusk_schema_name(schema_oid) AS specific_schema, name || '_' || oid AS specific_name,
    k_number::INTEGER AS ordinal_position, CASE WHEN k_number > len(argument_oids) THEN 'OUT' ELSE 'IN' END AS parameter_mode, 'NO' AS is_result,
    'NO' AS as_locator, nullif(all_names[k_number], '') AS parameter_name, k_data_type AS data_type, tusk_database() AS udt_catalog,
    tusk_schema_name(k_base_schema) AS udt_schema, k_base_name AS udt_name, k_number::VARCHAR AS dtd_identifier
  FROM (SELECT *, unnest(generate_series(1, len(coalesce(all_oids, argument_oids)))) AS k_number FROM tusk_functions() WHERE is_sql)
  JOIN information_schema_tusk.k_type ON k_oid = coalesce(all_oids, argument_oids)[k_number];
