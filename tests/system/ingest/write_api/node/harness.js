// What the samples stand on: a client of the local server, SQL, and the lines that ../cases/test_ingest_samples.py reads.
'use strict';
const { once } = require('events');
const { managedwriter } = require('@google-cloud/bigquery-storage');
const { PassThroughClient } = require('google-auth-library');
const { grpc } = require('google-gax');
const { Client } = require('pg');

// With a client for authentication that adds nothing, the library looks neither for credentials nor for a metadata server.
function connect() {
  const [apiEndpoint, port] = process.env.INGEST_ADDRESS.split(':');
  return new managedwriter.WriterClient({
    apiEndpoint, port: Number(port), projectId: 'tests', sslCreds: grpc.credentials.createInsecure(), authClient: new PassThroughClient(), 'grpc.enable_http_proxy': 0,
  });
}

let tables = 0;

class Site {
  client = connect();
  database = new Client({ types: { getTypeParser: () => (text) => text } });

  // Its rows, as texts.
  async sql(text) {
    return (await this.database.query({ text, rowMode: 'array' })).rows;
  }

  async table(definition = '(n bigint NOT NULL, note varchar(10))') {
    const name = `node${++tables}`;
    await this.sql(`CREATE TABLE ${name} ${definition}`);
    const select = (columns) => this.sql(`SELECT ${columns} FROM ${name} ORDER BY n`);
    return { name, path: `projects/tests/datasets/public/tables/${name}`, select, numbers: async () => (await select('n')).map(Number) };
  }

  async restartServer() {
    console.log('restart');
    await once(process.stdin, 'data');
  }
}

// A check that fails does not stop those after it.
async function check(sentence, run) {
  const site = new Site();
  let timer;
  try {
    await site.database.connect();
    await Promise.race([run(site), new Promise((_, reject) => { timer = setTimeout(reject, 60000, new Error('no end within 60 seconds')); })]);
    console.log(`passed: node: ${sentence}`);
  } catch (error) {
    console.log(`FAILED: node: ${sentence}: ${/samples\.js:\d+/.exec(error.stack)}: ${error.message.replace(/\s+/g, ' ')}`);
  } finally {
    clearTimeout(timer);
    site.client.close();
    await site.database.end();
  }
}

module.exports = { check };
