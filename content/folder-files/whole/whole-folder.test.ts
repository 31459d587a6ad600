import { mkdirSync, mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { fileBytesMax } from '#contract/folder/files.ts';
import { pictureBytesMax, picturesMax } from '#contract/folder/pictures.ts';
import { openingLines } from '../check/opening-lines.ts';
import { listFolder } from '../list-folder.ts';
import { parseFolder } from '../parse-folder.ts';
import { readFolder } from '../read-folder.ts';
import { type Contents, inMemory, png, svg } from '../testing/pictures.ts';
import { readWholeFolder, type WholeFolder } from './whole-folder.ts';

const counter = readFolder(join(import.meta.dirname, '../counter'));
const solution = counter.get('solutions/gossip.ts')!;

type More = Record<string, Buffer | string>;
const without = (...paths: string[]) => [...counter].filter(([path]) => !paths.includes(path));
const read = (more: More, base: Contents = counter) => readWholeFolder(inMemory([...base, ...Object.entries(more)]));
const naming = (...paths: string[]) => ({ 'prompt.md': paths.map((path) => `![A ring](${path})`).join('\n\n') });

const report = ({ files, pictures, remarks }: WholeFolder): string[] =>
  openingLines(parseFolder(files), pictures, remarks).map(({ text, details }) => [text, ...details].join(' '));

function onDisk(contents: Contents) {
  const scratch = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-whole-'));
  for (const [path, content] of contents) {
    mkdirSync(dirname(join(scratch.path, path)), { recursive: true });
    writeFileSync(join(scratch.path, path), content);
  }
  return scratch;
}

test('the report begins with what was read and ignored, apart from litter', () => {
  const litter = ['.git/HEAD', 'generated/a.ts', 'tsconfig.json', 'img/.DS_Store', 'node_modules/a/b.js'];
  const more = { ...naming('img/ring.png'), 'img/ring.png': png(), 'img/old.png': png(), 'notes.txt': '' };
  using folder = onDisk([...counter, ...Object.entries(more), ...litter.map((path) => [path, ''] as const)]);
  expect(report(readWholeFolder(listFolder(folder.path)))).toEqual([
    'Read: the task, the opening, 2 hints, 1 picture, 2 solutions and 4 mutants.',
    'Ignored: img/old.png and notes.txt.',
  ]);
});

test('the report stays short, however many files are ignored', () => {
  const lines = report(read(Object.fromEntries(Array.from({ length: 999 }, (_, at) => [`solution/${at}.py`, '']))));
  expect([lines.length, lines[1]]).toEqual([12, expect.stringMatching(/ and 989 more files\.$/)]);
});

test('letter case does not matter, on disk or in an upload', () => {
  const capitals = [...counter].map(([path, text]) => [path[0]!.toUpperCase() + path.slice(1), text] as const);
  using folder = onDisk(capitals);
  expect(readFolder(folder.path)).toEqual(counter);
  expect(read({}, capitals)).toMatchObject({ files: counter, remarks: { lines: [], warnsOnly: ['mutants'] } });
});

test('an exact name wins, and keeps a folder’s programs as they were', () => {
  const folder = read({ 'Hints.md': '## Other\n', 'Solutions/other.ts': solution });
  expect(folder.files).toEqual(counter);
  expect(report(folder).slice(2)).toEqual([
    'Hints.md is ignored. Keep either it or hints.md, which was read.',
    'Solutions/other.ts is ignored. To have it judged, make it solutions/other.ts.',
  ]);
});

test.each<[string, string, string]>([
  ['Steps.md', '## Go\n\nOn.\n', 'it has no stage'],
  ['Mutants.json', '{', 'mutants.json'],
  ['Hints.md', 'x'.repeat(fileBytesMax + 1), 'is larger than 64 KiB'],
  ['Cheats/empty.ts', '', 'is empty'],
  ['Cheats/don’t.ts', solution, 'Rename'],
])('a folder that was fit stays so, although its %s has a mistake', (path, text, mistake) => {
  const base = without('mutants.json', 'hints.md');
  const folder = read({ [path]: text }, base);
  expect(folder.files).toEqual(new Map(base));
  expect(report(folder)[2]).toMatch(new RegExp(`^${path} is ignored, because it has a mistake\\. .*${mistake}`));
  using copy = onDisk([...base, [path, text]]);
  expect(readFolder(copy.path)).toEqual(folder.files);
});

test.each([
  ['hints.md.txt', 'If you mean hints.md, give it that name.'],
  ['hint.md', 'If you mean hints.md'],
  ['Stpes.md', 'If you mean steps.md'],
  ['steps (1).md', 'If you mean steps.md'],
  ['README.md', 'If you mean prompt.md'],
  ['texts/steps.md', 'If you mean steps.md, put it beside kata.json.'],
  ['solution/node.py', 'To have it judged, make it solutions/node.py.'],
  ['solutions/python/node.py', 'make it solutions/node.py.'],
  ['solutions/node.go.txt', 'make it solutions/node.go.'],
  ['solutions/Node.java', 'takes only .ts, .js, .py and .go files'],
  ['cheat.py', 'make it cheats/cheat.py.'],
  ['mutants/slow.ts', 'as edits in mutants.json'],
  ['starter.ts', 'add "ownStarter": true'],
  ['starter.py.txt', 'If you mean starter.py'],
])('the report says what to do about %s', (path, remedy) => {
  const { lines } = read({ [path]: '' }, without('hints.md', 'prompt.md')).remarks;
  expect(lines.map(({ text }) => text)).toEqual([`Ignored: ${path}.`, expect.stringContaining(remedy)]);
});

test.each(['README.md', 'hints.md.bak', 'steps.png', 'data.json', 'solutions/notes.md', 'solutions/counter.d.ts'])(
  '%s is no near miss',
  (path) => expect(read({ [path]: '' }).remarks.lines).toHaveLength(1),
);

test('the reader finds a picture in any letter case or with accents, and takes its type from its bytes', () => {
  const more = { 'hints.md': '## Look\n\n![](Z%C3%A4hler.png)\n', 'za\u0308hler.PNG': svg() };
  const { pictures, pictureFiles } = read({ ...naming('Zähler.png'), ...more });
  expect(pictures).toMatchObject({ 'Zähler.png': { type: 'image/svg+xml', namedIn: ['prompt.md', 'hints.md'] } });
  expect([...pictureFiles]).toEqual([['Zähler.png', svg()]]);
});

const reasonFor = ({ pictures }: WholeFolder, path: string) => (pictures[path] as { reason?: string }).reason;

test.each<[string, More, string]>([
  ['ring.png', {}, 'no such file. Add it'],
  ['ring.png', { 'img/ring.png': png() }, 'If you mean img/ring.png'],
  ['ring.png', { 'ring.jpg': png() }, 'If you mean ring.jpg'],
  ['ring.png', { 'ring.png': '<script>alert(1)</script>' }, 'not a PNG'],
  ['solutions/gossip.ts', {}, 'not a PNG'],
  ['.assets/ring.png', {}, '.assets is hidden'],
  ['a*b.png', { 'a*b.png': png() }, 'Windows forbids'],
])('%s is left out with a reason (%#)', (path, more, reason) => {
  const folder = read({ ...naming(path), ...more });
  expect([reasonFor(folder, path), folder.pictureFiles.size]).toEqual([expect.stringContaining(reason), 0]);
});

test('a picture beyond a limit is left out before it is read', () => {
  const sized = (count: number, bytes: number) => {
    const paths = Array.from({ length: count }, (_, at) => `${at}.png`);
    const entries = new Map(inMemory([...counter, ...Object.entries(naming(...paths))]));
    let reads = 0;
    for (const path of paths) entries.set(path, { bytes, read: () => png(++reads) });
    return [reasonFor(readWholeFolder(entries), paths.at(-1)!), reads];
  };
  expect(sized(1, pictureBytesMax + 1)).toEqual(['it is larger than 2 MiB. Shrink it.', 0]);
  expect(sized(5, pictureBytesMax)).toEqual([expect.stringContaining('8 MiB together'), 4]);
  expect(sized(picturesMax + 1, 100)).toEqual([expect.stringContaining('at most 50 pictures'), picturesMax]);
});

test('links lead neither out of the folder nor in a circle, and refuse nothing that was ignored', () => {
  using outside = onDisk([['ring.png', png()]]);
  using folder = onDisk([...counter, ...Object.entries(naming('ring.png', 'img/ring.png'))]);
  symlinkSync(join(outside.path, 'ring.png'), join(folder.path, 'ring.png'));
  for (const name of ['img', 'Cheats']) symlinkSync(outside.path, join(folder.path, name));
  symlinkSync('.', join(folder.path, 'again'));
  symlinkSync('nowhere', join(folder.path, 'steps.md'));
  const whole = readWholeFolder(listFolder(folder.path));
  expect(reasonFor(whole, 'ring.png')).toContain('leads out of the folder');
  expect(reasonFor(whole, 'img/ring.png')).toContain('img is a link');
});
