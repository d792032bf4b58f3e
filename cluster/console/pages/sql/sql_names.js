// Names as they must be written in a statement.

// The keywords of PostgreSQL 15 that are not "non-reserved" (appendix C of its manual). quote_ident quotes the same words.
export const kReserved = new Set(`all analyse analyze and any array as asc asymmetric authorization between bigint binary bit boolean both case
  cast char character check coalesce collate collation column concurrently constraint create cross current_catalog current_date current_role
  current_schema current_time current_timestamp current_user dec decimal default deferrable desc distinct do else end except exists extract false
  fetch float for foreign freeze from full grant greatest group grouping having ilike in initially inner inout int integer intersect interval into
  is isnull join lateral leading least left like limit localtime localtimestamp national natural nchar none normalize not notnull null nullif
  numeric offset on only or order out outer overlaps overlay placing position precision primary real references returning right row select
  session_user setof similar smallint some substring symmetric table tablesample then time timestamp to trailing treat trim true union unique user
  using values varchar variadic verbose when where window with xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi
  xmlroot xmlserialize xmltable`.split(/\s+/));

// Hive reserves many more words, and reads double quotes as a string, so its names always get backticks.
export function quoteName(name, dialect) {
  if (dialect === 'hive') return `\`${name.replaceAll('`', '``')}\``;
  return /^[a-z_][a-z0-9_]*$/.test(name) && !kReserved.has(name) ? name : `"${name.replaceAll('"', '""')}"`;
}

export const qualifiedName = ({ schema, name }, dialect) => `${quoteName(schema, dialect)}.${quoteName(name, dialect)}`;

export const selectFrom = (table, dialect) => `SELECT * FROM ${qualifiedName(table, dialect)} LIMIT 100;`;
