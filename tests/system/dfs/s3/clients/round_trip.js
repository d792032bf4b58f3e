// AWS's SDK for JavaScript with its defaults; see test_s3_clients.py.
const assert = require('node:assert');
const fs = require('node:fs');
const path = require('node:path');
const { S3, GetObjectCommand, PutObjectCommand } = require('@aws-sdk/client-s3');
const { Upload } = require('@aws-sdk/lib-storage');
const { getSignedUrl } = require('@aws-sdk/s3-request-presigner');

async function main([Bucket, ...files]) {
  const s3 = new S3();
  for (const file of files) {
    const bytes = fs.readFileSync(file);
    await s3.putObject({ Bucket, Key: 'whole', Body: bytes.length > 0 ? fs.createReadStream(file) : bytes });
    await new Upload({ client: s3, params: { Bucket, Key: 'parts', Body: fs.createReadStream(file) } }).done();
    const put = await fetch(await getSignedUrl(s3, new PutObjectCommand({ Bucket, Key: 'presigned' })), { method: 'PUT', body: bytes });
    assert.strictEqual(put.status, 200, await put.text());
    await s3.copyObject({ Bucket, Key: `javascript/${path.basename(file)}`, CopySource: `${Bucket}/parts` });
    for (const Key of ['whole', 'parts']) assert(bytes.equals(await (await s3.getObject({ Bucket, Key })).Body.transformToByteArray()));
    const got = await fetch(await getSignedUrl(s3, new GetObjectCommand({ Bucket, Key: 'presigned' })));
    assert(bytes.equals(Buffer.from(await got.arrayBuffer())));
  }
  const { Contents } = await s3.listObjectsV2({ Bucket, Delimiter: '/' });
  await s3.deleteObjects({ Bucket, Delete: { Objects: Contents.map(({ Key }) => ({ Key })) } });
}

main(process.argv.slice(2)).then(() => console.log('done'), (error) => console.log(error.name === 'AccessDenied' ? 'refused' : error));
