import { gzipSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { FolderError } from '#content/folder-files/layout.ts';
import { readTexts } from '#content/folder-files/read-folder.ts';
import { archiveEntriesMax } from '#contract/folder/upload.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { randomOf } from '#grader/sim/random.ts';
import { entriesOf, zipOf, type Packed } from '../testing/archive.ts';
import { readArchive } from './read-archive.ts';
import { tidyFiles } from './tidy-files.ts';
import { writeArchive } from './write-archive.ts';

const folder = zebraFolder();
const plain = entriesOf(folder);

/** The folder, or the refusal's sentence. Any other error fails the test. */
const read = (archive: Buffer) =>
  readArchive(archive)
    .then((entries) => tidyFiles(readTexts(entries).files))
    .catch((error: unknown) => (error instanceof FolderError ? error.message : Promise.reject(error)));

const saved = (encode: (text: string) => string | Buffer): Packed[] =>
  [...folder].map(([name, text]) => ({ name, data: encode(text) }));
const withSuite = (over: Partial<Packed>): Buffer =>
  zipOf(plain.map((entry) => (entry.name === 'suite.ts' ? { ...entry, ...over } : entry)));

/** Each entry's folder has one spelling in the list, and another in its own header. */
const spelt = (listed: Buffer, local: Buffer): Buffer =>
  zipOf(
    [...folder].map(([path, data]) => ({
      name: Buffer.concat([listed, Buffer.from(path)]),
      localName: Buffer.concat([local, Buffer.from(path)]),
      data,
    })),
  );
const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');

const litter: Packed[] = [
  { name: 'week 3/', data: '' },
  { name: '__MACOSX/week 3/zebras/kata.json', data: 'x' },
  { name: 'week 3/zebras/solutions/._gossip.ts', data: 'x' },
  { name: 'week 3/zebras/.git/objects/pack', data: Buffer.alloc(100_000), claims: 2 ** 31 },
  { name: 'week 3/zebras/node_modules/some/kata.json', data: '{}' },
  { name: 'week 3/zebras/node_modules/.bin/tsc', data: '../tsc', mode: 0o120777 },
  { name: 'week 3/zebras/generated/kata.json', data: '{}' },
  { name: 'week 3/prompt.md', data: 'Of another folder.' },
];

it.each<[string, Buffer]>([
  ['as it is', zipOf(plain)],
  ['without compression', zipOf(plain.map((entry) => ({ ...entry, method: 0 })))],
  ['inside two folders, among litter', zipOf([...litter, ...entriesOf(folder, 'week 3/zebras/')])],
  ['with dots in its paths', zipOf(entriesOf(folder, './../Zähler/'))],
  ['with backslashes', zipOf(plain.map((entry) => ({ ...entry, name: `a/${entry.name}`.replaceAll('/', '\\') })))],
  ['with CRLF and a byte order mark', zipOf(saved((text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`))],
  ['in UTF-16', zipOf(saved((text) => Buffer.from(`\uFEFF${text}`, 'utf16le')))],
  ['in Zip64 with data descriptors', zipOf(plain, true)],
  ['through a pipe, padded as by bsdtar', Buffer.concat([zipOf(plain, true)], 20_480)],
  ['with a line break behind the archive', Buffer.concat([zipOf(plain), latin1('\r\n')])],
  ['with backslashes in the entries alone, as IZArc does', spelt(latin1('a/'), latin1('a\\'))],
  ['with one code page in the list and another in the entries', spelt(latin1('Z\x84hler/'), latin1('Zähler/'))],
])('an instructor packs a folder %s', async (_, archive) => {
  expect(await read(archive)).toEqual(folder);
});

const bomb = Buffer.alloc(5_000_000);

function withCount(count: number): Buffer {
  const archive = zipOf(plain);
  archive.writeUInt16LE(count, archive.length - 12);
  return archive;
}

it.each<[string, Buffer, string]>([
  ['a password', withSuite({ flags: 1 }), 'has a password'],
  ['strong encryption', withSuite({ flags: 0x41 }), 'has a password'],
  ['a link', withSuite({ mode: 0o120777 }), 'suite.ts is a link'],
  ['another compression', withSuite({ method: 14 }), 'suite.ts is compressed in an unusual way'],
  ['a bomb', withSuite({ data: bomb }), 'suite.ts is larger than 64 KiB'],
  ['a bomb that claims to be small', withSuite({ data: bomb, claims: 100 }), 'damaged'],
  ['a file twice', zipOf([...plain, { name: './suite.ts', data: 'x' }]), 'suite.ts is in this upload twice'],
  ['two katas', zipOf([...entriesOf(folder, 'a/'), ...entriesOf(folder, 'b/')]), 'a/kata.json and b/kata.json'],
  ['a misnamed description', zipOf([{ name: 'a/kata.json.txt', data: '' }]), 'Rename a/kata.json.txt'],
  ['no kata', zipOf([]), 'There is no kata.json'],
  ['a name that is unsafe to unpack', zipOf([...plain, { name: 'solutions/c:\n.ts', data: 'x' }]), 'Rename'],
  ['too many entries', withCount(archiveEntriesMax + 1), 'more than 20,000 entries'],
  ['a count that drops a file', withCount(plain.length - 1), 'damaged'],
  ['two names for one entry', withSuite({ localName: latin1('suite.js') }), 'damaged'],
  ['two folders for one entry', spelt(Buffer.from('ä/'), Buffer.from('ö/')), 'damaged'],
  ['zeros in place of its end', Buffer.concat([zipOf(plain).subarray(0, -30)], 20_480), 'damaged'],
  ['gzip', gzipSync('x'), 'This is a .tar.gz file'],
  ['7-Zip', Buffer.from('377abcaf271c', 'hex'), 'This is a .7z file'],
  ['RAR', Buffer.from('Rar!\x1a\x07'), 'This is a .rar file'],
  ['nothing', Buffer.alloc(0), 'This is not a ZIP file'],
])('the site explains why it refuses an archive with %s', async (_, archive, sentence) => {
  expect(await read(archive)).toContain(sentence);
});

it('a damaged archive gives a refusal or the intact folder, and never another folder', async () => {
  const random = randomOf(94);
  const archives = [false, true].map((streamed) => zipOf(entriesOf(folder, 'zebras/'), streamed));
  for (let round = 0; round < byDepth(300, 10_000); round++) {
    const archive = Buffer.from(random.pick(archives));
    // Most of the bytes that no checksum covers are in the list at the end.
    const at = random.chance(0.5) ? random.below(archive.length) : archive.length - 1 - random.below(700);
    const isCut = random.chance(0.2);
    archive[at]! ^= random.between(1, 255);
    const found = await read(isCut ? archive.subarray(0, at) : archive);
    if (isCut || typeof found === 'string') expect(found, `round ${round}`).toMatch(/^\S.+\. [A-Z].+\.$/);
    else expect(found, `round ${round}`).toEqual(folder);
  }
});

it('a download has what an editor needs, and uploads as the same folder', async () => {
  const { name, body } = writeArchive(folder);
  const archive = Buffer.from(await new Response(body).arrayBuffer());
  const paths = ['tsconfig.json', 'generated/zebra-census.d.ts', 'generated/types/kit.d.ts'];
  expect(name).toBe('zebra-census.zip');
  expect(Object.keys(unzipSync(archive))).toEqual(expect.arrayContaining(paths.map((path) => `zebra-census/${path}`)));
  expect(await read(archive)).toEqual(folder);
});
