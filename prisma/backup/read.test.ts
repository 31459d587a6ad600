// @slow
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { backupOfRelease, releasedBackup } from '../testing/tables.ts';
import { LineReader } from './line-reader.ts';
import { verifyBackup } from './read.ts';
import { writeSealed } from './write.ts';

const manifest = {
  madeAt: '2026-01-01T00:00:00.000Z',
  postgres: '18.4',
  migrations: [],
  queue: null,
  authSecret: null,
  sequences: [],
  tables: [{ schema: 'public', name: 'Account', columns: ['name'] }],
};
const text = `Quorum Dojo backup, format 1\n${JSON.stringify(manifest)}\nAda\n\\\\.\n\\.\n`;

async function sealed(content: string): Promise<string> {
  const file = join(scratchFolder(), 'backup');
  await writeSealed(file, Readable.from([Buffer.from(content)]));
  return file;
}

test('the backup made by release db15bef is intact', async () => {
  expect(await verifyBackup(releasedBackup)).toMatchObject({ accounts: 5, submissions: 14, rows: 143 });
});

test('any gzip reader can read a backup', async () => {
  expect(gunzipSync(readFileSync(await sealed(text))).toString()).toBe(text);
});

test('a flipped bit in any byte, a cut at any length and an added byte are all noticed', async () => {
  const file = await sealed(text);
  expect(await verifyBackup(file)).toMatchObject({ accounts: 2 });
  const whole = readFileSync(file);
  const flipped = [...whole.keys()].map((at) =>
    whole.map((byte, index) => (index === at ? byte ^ (1 << (at % 8)) : byte)),
  );
  const cut = [...whole.keys()].map((length) => whole.subarray(0, length));
  for (const damaged of [...flipped, ...cut, Buffer.concat([whole, Buffer.from('\n')])]) {
    writeFileSync(file, damaged);
    await expect(verifyBackup(file)).rejects.toMatchObject({ name: 'OperatorError' });
  }
});

test.each([
  ['half a backup', readFileSync(releasedBackup).subarray(0, 30_000), 'is cut short'],
  ['a backup with a hole', readFileSync(releasedBackup).fill(0, 100, 200), 'is damaged: its checksum does not match'],
  ['an empty file', '', 'is not a Quorum Dojo backup'],
  ['a dump of pg_dump', 'PGDMP'.padEnd(5000, '\0'), 'is not a Quorum Dojo backup'],
  ['another gzipped file', gzipSync('./postgres/PG_VERSION'), 'is not a Quorum Dojo backup'],
  [
    'a zip archive',
    Buffer.concat([Buffer.from('PK\x03\x04'), readFileSync(releasedBackup)]),
    'is a zip archive; unpack it',
  ],
  ['a gzipped tar archive', gzipSync('.data/'.padEnd(257, '\0') + 'ustar'), 'is a tar archive; unpack it'],
  ['a backup that was gzipped again', gzipSync(readFileSync(releasedBackup)), 'is gzipped twice; unpack it'],
  ['an unpacked backup of a later format', 'Quorum Dojo backup, format 2\n', 'from a newer version'],
  ['a later format', gzipSync('Quorum Dojo backup, format 2\n'), 'from a newer version'],
])('the check says what is wrong with %s', async (_, content, message) => {
  const file = join(scratchFolder(), 'file');
  writeFileSync(file, content);
  await expect(verifyBackup(file)).rejects.toThrow(message);
});

describe.each([
  ['unpacked', (content: Buffer) => content],
  ['packed again', (content: Buffer) => gzipSync(content)],
])('a backup that was %s', (_, wrap) => {
  const sha256 = createHash('sha256').update(text).digest('hex');
  const whole = Buffer.from(text.replace('}\nAda', `,"sha256":"${sha256}"}\nAda`));
  const verify = (file: string, content: Buffer, withoutChecksum = false) => {
    writeFileSync(file, wrap(content));
    return verifyBackup(file, undefined, { withoutChecksum });
  };

  test('the backup is still intact, unless a bit was flipped or text was cut or added', async () => {
    const file = join(scratchFolder(), 'backup');
    expect(await verify(file, whole)).toMatchObject({ accounts: 2, checked: true });
    const places = [...whole.keys()].filter((at) => at % 7 === 0 || at > whole.length - 12);
    const flipped = places.map((at) => Buffer.from(whole.with(at, whole[at]! ^ (1 << (at % 8)))));
    const cut = places.map((length) => whole.subarray(0, length));
    for (const damaged of [...flipped, ...cut, Buffer.concat([whole, Buffer.from('\n')])])
      await expect(verify(file, damaged)).rejects.toMatchObject({ name: 'OperatorError' });
    const withoutRow = Buffer.from(whole.toString().replace('Ada\n', ''));
    await expect(verify(file, withoutRow, true)).rejects.toThrow('is damaged: its checksum does not match');
  });

  test('a backup from release 418128f needs --without-checksum, and is refused if it is cut short', async () => {
    const file = join(scratchFolder(), 'backup');
    const old = gunzipSync(readFileSync(backupOfRelease('418128f')));
    await expect(verify(file, old)).rejects.toThrow(/older backup that was unpacked.* add --without-checksum\.$/);
    expect(await verify(file, old, true)).toMatchObject({ rows: 163, checked: false });
    await expect(verify(file, old.subarray(0, -3), true)).rejects.toThrow('is cut short');
  });
});

test('a folder and a missing file are refused in one line', async () => {
  const folder = scratchFolder();
  await expect(verifyBackup(folder)).rejects.toThrow('is not a file');
  await expect(verifyBackup(join(folder, 'none'))).rejects.toThrow(/none: no such file or folder\.$/);
});

test('the check refuses a sealed file whose tables differ from its manifest', async () => {
  await expect(verifyBackup(await sealed(text.slice(0, -3)))).rejects.toThrow('ends early');
  await expect(verifyBackup(await sealed(`${text}Bob\n`))).rejects.toThrow('follows the last table');
});

test('chunk boundaries do not change the rows', async () => {
  const whole = Buffer.from('head\né\t\\\\.\n\nlast\n\\.\n\\.\n');
  for (let size = 1; size <= whole.length; size++) {
    const chunks = Array.from({ length: Math.ceil(whole.length / size) }, (_, n) =>
      whole.subarray(n * size, (n + 1) * size),
    );
    const reader = new LineReader(Readable.from(chunks));
    const table = async () => Buffer.concat(await Readable.from(reader.tableRows()).toArray()).toString();
    expect([await reader.line(), await table(), await table(), reader.rows]).toEqual([
      'head',
      'é\t\\\\.\n\nlast\n',
      '',
      3,
    ]);
    await reader.requireEnd();
  }
});
