// Google's library for Node, used as its samples use it.
'use strict';
const assert = require('assert');
const { adapt, managedwriter } = require('@google-cloud/bigquery-storage');
const { Status } = require('google-gax');
const { check } = require('./harness');

const range = (count, first = 0) => Array.from({ length: count }, (_, n) => first + n);
const rows = (first, count = 1) => range(count, first).map((n) => ({ n, note: 'row' }));

// A JSON writer whose descriptor is made of the schema that the server tells.
async function open({ client }, table, streamType) {
  const streamId = streamType ? await client.createWriteStream({ streamType, destinationTable: table.path }) : `${table.path}/streams/_default`;
  const { tableSchema } = await client.getWriteStream({ streamId, view: 'FULL' });
  const connection = await client.createStreamConnection(streamType ? { streamId } : { streamId: managedwriter.DefaultStream, destinationTable: table.path });
  const writer = new managedwriter.JSONWriter({ connection, protoDescriptor: adapt.convertStorageSchemaToProto2Descriptor(tableSchema, 'root') });
  const send = (given, offset) => writer.appendRows(given, offset).getResult();
  const append = async (given, offset) => {
    const reply = await send(given, offset);
    assert.ok(!reply.error, `${reply.error?.message} ${JSON.stringify(reply.rowErrors)}`);
    return reply;
  };
  return { streamId, connection, writer, send, append };
}

async function main() {
  await check('rows of the default stream are read at once', async (site) => {
    const table = await site.table();
    const { append } = await open(site, table);
    await Promise.all(range(10).map((number) => append(rows(10 * number, 10))));
    assert.deepStrictEqual(await table.numbers(), range(100));
  });

  await check('offsets give each row once', async (site) => {
    const table = await site.table();
    const { connection, send, append } = await open(site, table, managedwriter.CommittedStream);
    await append(rows(0, 3), 0);
    assert.strictEqual((await send(rows(0, 3), 0)).error.code, Status.ALREADY_EXISTS);
    assert.strictEqual((await send(rows(5), 5)).error.code, Status.OUT_OF_RANGE);
    assert.strictEqual(Number((await append(rows(3, 2), 3)).appendResult.offset.value), 3);
    assert.strictEqual(Number((await connection.finalize()).rowCount), 5);
    assert.deepStrictEqual(await table.numbers(), range(5));
  });

  await check('pending streams are committed together', async (site) => {
    const table = await site.table();
    const writeStreams = [];
    for (const first of [0, 4]) {
      const { streamId, connection, append } = await open(site, table, managedwriter.PendingStream);
      await Promise.all([append(rows(first, 2), 0), append(rows(first + 2, 2), 2)]);
      assert.strictEqual(Number((await connection.finalize()).rowCount), 4);
      writeStreams.push(streamId);
    }
    assert.deepStrictEqual(await table.numbers(), []);
    const reply = await site.client.batchCommitWriteStream({ parent: table.path, writeStreams });
    assert.ok(reply.commitTime, JSON.stringify(reply));
    assert.deepStrictEqual(await table.numbers(), range(8));
  });

  await check('a buffered stream shows what is flushed', async (site) => {
    const table = await site.table();
    const { connection, append } = await open(site, table, managedwriter.BufferedStream);
    await append(rows(0, 5), 0);
    assert.strictEqual(Number((await connection.flushRows({ offset: 2 })).offset), 2);
    assert.deepStrictEqual(await table.numbers(), range(3));
  });

  // The library has no field for an INTERVAL.
  await check('the JSON writer writes all types that it knows', async (site) => {
    const moment = new Date('2024-02-29T12:30:01.123Z');
    const columns = [
      ['n', 'bigint', 1, '1'], ['good', 'boolean', true, 't'], ['small', 'smallint', -7, '-7'], ['share', 'double precision', 0.1, '0.1'], ['name', 'text', 'Zoë', 'Zoë'],
      ['raw', 'bytea', Buffer.from([0, 255]), '\\x00ff'], ['day', 'date', new Date('2024-02-29'), '2024-02-29'], ['clock', 'time', '18:00:01', '18:00:01'],
      ['changed', 'timestamp', moment, '2024-02-29 12:30:01.123'], ['seen', 'timestamptz', moment, '2024-02-29 12:30:01.123+00'], ['price', 'numeric(10,2)', 12.5, '12.50'],
      ['large', 'numeric(38,0)', 10n ** 37n, `1${'0'.repeat(37)}`], ['doc', 'json', '{"a": 1}', '{"a": 1}'], ['tags', 'text[]', ['a', 'b'], '{a,b}'],
      ['größe-1', 'text', 'odd name', 'odd name'],
    ];
    const table = await site.table(`(${columns.map(([name, type]) => `"${name}" ${type}`).join(', ')})`);
    await (await open(site, table)).append([Object.fromEntries(columns.map(([name, , value]) => [name, value]))]);
    assert.deepStrictEqual(await table.select('*'), [columns.map((column) => column[3])]);
  });

  await check('the JSON writer writes structs', async (site) => {
    const table = await site.table("AS SELECT 1::bigint AS n, struct_pack(city := 'x'::text, stops := ARRAY[struct_pack(km := 1::bigint)]) AS place WHERE false");
    const place = { city: 'Ulm', stops: [{ km: 1 }, { km: 2 }] };
    await (await open(site, table)).append([{ n: 0, place }]);
    assert.deepStrictEqual((await table.select('to_json(place)')).map(([text]) => JSON.parse(text)), [place]);
  });

  await check('bad rows are listed, and missing values get defaults if the writer says so', async (site) => {
    const table = await site.table("(n bigint, note varchar(10) DEFAULT 'none')");
    const { writer, send, append } = await open(site, table);
    assert.deepStrictEqual((await send([{ n: 8 }, { n: 9, note: 'eleven long' }])).rowErrors.map((error) => Number(error.index)), [1]);
    await append([{ n: 0 }]);
    writer.setDefaultMissingValueInterpretation('DEFAULT_VALUE');
    await append([{ n: 1 }]);
    assert.deepStrictEqual(await table.select('note'), [[null], ['none']]);
  });

  await check('the JSON writer learns of a new column and fills it', async (site) => {
    const table = await site.table();
    const { connection, append } = await open(site, table, managedwriter.CommittedStream);
    let told = false;
    let n = 0;
    connection.onSchemaUpdated(() => { told = true; });
    await append(rows(n), n++);
    await site.sql(`ALTER TABLE ${table.name} ADD COLUMN size integer`);
    while (!told) await append(rows(n), n++);
    await append([{ n, size: 7 }], n);
    assert.deepStrictEqual(await table.select('size'), [...range(n).map(() => [null]), ['7']]);
  });

  await check('a writer goes on when the server has been killed', async (site) => {
    const table = await site.table();
    site.client.enableWriteRetries(true);
    const { append } = await open(site, table, managedwriter.CommittedStream);
    await append(rows(0, 2), 0);
    await site.restartServer();
    await append(rows(2, 2), 2);
    assert.deepStrictEqual(await table.numbers(), range(4));
  });
  process.exit(0);
}

main();
