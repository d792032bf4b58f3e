// Google's Node client creates a table, and reads and changes it.
const assert = require('node:assert/strict');
const {Bigtable} = require('@google-cloud/bigtable');
const {PassThroughClient} = require('google-auth-library');

const cell = (value, milliseconds) => ({value, timestamp: new Date(milliseconds)});

async function main() {
  // Without these options, the client looks for Google's credentials even though BIGTABLE_EMULATOR_HOST is set.
  const bigtable = new Bigtable({projectId: 'p', authClient: new PassThroughClient(), metricsEnabled: false});
  const [table] = await bigtable.instance('i').createTable('node', {families: ['f', 'g'], splits: [Buffer.from('b')]});
  const values = async (options) => {
    const [rows] = await table.getRows(options);
    return rows.flatMap((row) => Object.values(row.data).flatMap(Object.values).flat()).map((found) => found.value).join(' ');
  };

  await table.insert([
    {key: 'a', data: {f: {x: cell('2', 2), y: cell('3', 1)}, g: {z: cell('4', 1)}}},
    {key: 'a', data: {f: {x: cell('1', 1)}}},
    {key: 'b', data: {f: {x: cell('5', 1)}}},
    {key: 'c', data: {g: {z: cell('6', 3)}}},
  ]);
  assert.equal(await values({}), '2 1 3 4 5 6');
  assert.equal(await values({keys: ['c', 'b', 'q']}), '5 6');
  assert.equal(await values({filter: {family: 'g'}, limit: 2}), '4 6');
  assert.equal(await values({filter: [{value: '1'}, {column: {cellLimit: 1}}]}), '1');
  await assert.rejects(table.insert([{key: 'b', data: {unknown: {x: '9'}}}]), (error) => error.errors[0].code === 5);
  assert.equal((await table.sampleRowKeys())[0].length, 2);

  for (const value of ['7', '8']) {
    const [matched] = await table.row('d').filter({all: true}, {onNoMatch: [{method: 'insert', data: {f: {x: value}}}]});
    assert.equal(matched, value === '8');
  }
  assert.equal(await values({prefix: 'd'}), '7');
  assert.equal((await table.row('e').increment('f:n', 5))[0], 5);
  await table.row('e').delete();

  // This row spans replies, both between its cells and inside a value.
  const wide = {w: 'w'.repeat(200000), x: 'x'.repeat(200000), y: 'y'.repeat(3 << 20), z: 'z'};
  await table.insert([{key: 'wide', data: {f: wide}}]);
  assert.ok(await values({keys: ['b', 'wide']}) === ['5', ...Object.values(wide)].join(' '));
  await table.row('wide').delete();

  await table.family('f').setMetadata({rule: {versions: 1}});
  await table.family('g').delete();
  assert.equal(await values({}), '2 3 5 7');
  await table.deleteRows('a');
  assert.equal(await values({}), '5 7');
  await table.delete();
  assert.deepEqual(await table.exists(), [false]);
  await bigtable.close();
  console.log('passed');
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
