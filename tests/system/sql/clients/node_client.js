// node-postgres: parameters, named statements, cursors, COPY streams, errors, a pool. The server is PGHOST:PGPORT.
// A check that fails does not stop those after it. usage: node_client.js
'use strict';
const assert = require('assert');
const { pipeline } = require('stream/promises');
const { Readable } = require('stream');
const { Client, Pool, types } = require('pg');
const Cursor = require('pg-cursor');
const { from: copyFrom, to: copyTo } = require('pg-copy-streams');

const SCHEMA = 'node_checks';
let failed = 0;

async function check(sentence, run) {
  const client = new Client({ connectionTimeoutMillis: 20000 });
  try {
    await client.connect();
    await run(client);
    console.log(`passed: node-postgres: ${sentence}`);
  } catch (error) {
    ++failed;
    const line = /node_client\.js:(\d+)/.exec(error.stack);
    console.log(`FAILED: node-postgres: ${sentence}: line ${line && line[1]}: ${error.message.replace(/\s+/g, ' ')}`);
  } finally {
    await client.end().catch(() => {});
  }
}

async function refuses(client, text, code) {
  await assert.rejects(client.query(text), (error) => {
    assert.strictEqual(error.code, code, `${text}: ${error.code} ${error.message}, expected ${code}`);
    return true;
  });
}

async function main() {
  await check('a table takes and gives values of many types', async (client) => {
    await client.query(`DROP SCHEMA IF EXISTS ${SCHEMA} CASCADE; CREATE SCHEMA ${SCHEMA}`);
    await client.query(`CREATE TABLE ${SCHEMA}.things (id int, big bigint, price numeric(10,2), seen timestamptz, name text, good boolean, raw bytea, tags text[], doc json, half real)`);
    const seen = new Date('2024-02-29T12:30:00.123Z');
    const row = [1, '9007199254740993', '12.30', seen, 'Zoë\'s', true, Buffer.from([0, 255]), ['a', null, '"b"'], { k: [1, null] }, 0.5];
    const inserted = await client.query(`INSERT INTO ${SCHEMA}.things VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)`, row);
    assert.deepStrictEqual([inserted.command, inserted.rowCount], ['INSERT', 1]);
    const found = await client.query({ text: `SELECT * FROM ${SCHEMA}.things`, rowMode: 'array' });
    assert.deepStrictEqual(found.rows, [row]);
    assert.deepStrictEqual(found.fields.map((field) => field.dataTypeID), [
      types.builtins.INT4, types.builtins.INT8, types.builtins.NUMERIC, types.builtins.TIMESTAMPTZ, types.builtins.TEXT, types.builtins.BOOL, types.builtins.BYTEA, 1009,
      types.builtins.JSON, types.builtins.FLOAT4]);
  });

  await check('a named statement runs ten times', async (client) => {
    for (let n = 0; n < 10; ++n) {
      const { rows } = await client.query({ name: 'twice', text: 'SELECT $1::int * 2 AS n', values: [n] });
      assert.deepStrictEqual(rows, [{ n: n * 2 }]);
    }
  });

  await check('several statements give several results', async (client) => {
    const results = await client.query('SELECT 1 AS a; SELECT 2 AS b, 3 AS c');
    assert.deepStrictEqual(results.map((result) => result.rows), [[{ a: 1 }], [{ b: 2, c: 3 }]]);
  });

  await check('a cursor gives rows in slices', async (client) => {
    const cursor = client.query(new Cursor('SELECT n::int FROM generate_series(1, $1::int) AS n ORDER BY n', [250]));
    const sizes = [];
    for (let rows = await cursor.read(100); rows.length > 0; rows = await cursor.read(100)) sizes.push(rows.length);
    await cursor.close();
    assert.deepStrictEqual(sizes, [100, 100, 50]);
  });

  await check('COPY streams in and out', async (client) => {
    await client.query(`CREATE TABLE ${SCHEMA}.copied (n int, word text)`);
    const into = client.query(copyFrom(`COPY ${SCHEMA}.copied FROM STDIN`));
    await pipeline(Readable.from(Array.from({ length: 1000 }, (_, n) => `${n}\tw${n}\n`)), into);
    assert.strictEqual(into.rowCount, 1000);
    const pieces = [];
    for await (const piece of client.query(copyTo(`COPY (SELECT * FROM ${SCHEMA}.copied WHERE n < 2 ORDER BY n) TO STDOUT`))) pieces.push(piece);
    assert.strictEqual(Buffer.concat(pieces).toString(), '0\tw0\n1\tw1\n');
  });

  await check('errors have their codes and the session goes on', async (client) => {
    await refuses(client, 'SELECT * FROM missing', '42P01');
    await refuses(client, 'SELECT 1 / 0', '22012');
    await refuses(client, { text: 'SELECT $1::int', values: ['x'] }, '22P02');
    await client.query('BEGIN');
    await refuses(client, 'SELECT missing', '42703');
    await refuses(client, 'SELECT 1', '25P02');
    assert.strictEqual((await client.query('COMMIT')).command, 'ROLLBACK');
    assert.deepStrictEqual((await client.query('SELECT 1 AS a')).rows, [{ a: 1 }]);
  });

  await check('a pool answers beside each other', async () => {
    const pool = new Pool({ max: 5 });
    const answers = await Promise.all(Array.from({ length: 25 }, (_, n) => pool.query('SELECT $1::int AS n', [n])));
    await pool.end();
    assert.deepStrictEqual(answers.map((answer) => answer.rows[0].n), Array.from({ length: 25 }, (_, n) => n));
  });

  await check('all is removed', (client) => client.query(`DROP SCHEMA ${SCHEMA} CASCADE`));
  process.exit(failed === 0 ? 0 : 1);
}

main();
