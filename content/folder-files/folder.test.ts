import { cpSync, mkdirSync, mkdtempDisposableSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import { expect, test } from 'vitest';
import { fileBytesMax, programsMax } from '#contract/folder/files.ts';
import { parseFolder, parseWithoutMutants } from './parse-folder.ts';
import { readFolder } from './read-folder.ts';

const template = join(import.meta.dirname, 'counter');
const files = readFolder(template);

function copyOfTemplate() {
  const scratch = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-folder-'));
  const folder = join(scratch.path, 'counter');
  cpSync(template, folder, { recursive: true });
  return { ...scratch, folder };
}

test('a folder yields its solutions, hints and mutants, with their edits applied', () => {
  const { solutions, hints, mutants } = parseFolder(files);
  expect(solutions.map(({ language }) => language)).toEqual(['javascript', 'typescript']);
  expect(hints).toHaveLength(2);
  expect(mutants[0]).toMatchObject({ file: 'merge-adds.ts', source: expect.stringContaining('?? 0) + count;') });
});

test.each(['utf-8', 'utf-16le', 'utf-16be'])(
  'files saved on Windows as %s, among litter, read the same',
  (encoding) => {
    using copy = copyOfTemplate();
    for (const [path, text] of files)
      writeFileSync(join(copy.folder, path), iconv.encode(text.replaceAll('\n', '\r\n'), encoding, { addBOM: true }));
    mkdirSync(join(copy.folder, 'solutions/__pycache__'));
    for (const path of ['.DS_Store', 'solutions/._gossip.ts', 'solutions/gossip.ts~', 'solutions/counter.d.ts'])
      writeFileSync(join(copy.folder, path), '\0');
    expect(parseFolder(readFolder(copy.folder))).toEqual(parseFolder(files));
  },
);

test.each(['prompt.md', 'solutions'])('%s may not be a link that leads out of the folder', (path) => {
  using copy = copyOfTemplate();
  rmSync(join(copy.folder, path), { recursive: true });
  symlinkSync(join(template, path), join(copy.folder, path));
  expect(() => readFolder(copy.folder)).toThrow(`${path} is a link that leads out of the folder.`);
});

test('a file that is too large, or too many solutions, are refused on disk and in memory', () => {
  using copy = copyOfTemplate();
  const large = 'x'.repeat(fileBytesMax + 1);
  writeFileSync(join(copy.folder, 'suite.ts'), large);
  expect(() => readFolder(copy.folder)).toThrow('suite.ts is larger than 64 KiB.');
  expect(() => parseFolder(new Map(files).set('suite.ts', large))).toThrow('suite.ts is larger than 64 KiB.');

  const more = Array.from({ length: programsMax }, (_, index) => [`solutions/${index}.js`, ';'] as const);
  for (const [path, text] of more) writeFileSync(join(copy.folder, path), text);
  expect(() => readFolder(copy.folder)).toThrow('Keep at most 12.');
  expect(() => parseFolder(new Map([...files, ...more]))).toThrow('Keep at most 12.');
});

test.each([
  ['kata.json', '"minutes": 20,', '"minutes": 20', 'kata.json, line 8: this is not valid JSON.'],
  ['kata.json', '"restarts"]', '"restarts",,]', 'line 13: this is not valid JSON.'],
  ['kata.json', '"minutes"', '/* "Short"\n*/ // "\n“minutes”', 'line 9: JSON takes only straight double quotes.'],
  ['kata.json', '"minutes"', '/* Short.\n"minutes"', 'line 7: this comment never ends.'],
  ['kata.json', '"minutes"', '# Short.\n"minutes"', 'line 7: a comment cannot start with #.'],
  ['kata.json', /\}\s*$/, '', 'the JSON ends too soon.'],
  ['kata.json', ': 20', ': true\u00a0', 'line 7: JSON does not allow a no-break space (U+00A0) here.'],
  ['kata.json', '"minutes"', '"__proto__": { "minutes": 5 }, "minutes"', 'has the unknown field "__proto__".'],
  ['kata.json', '"counter"', '“counter”', 'line 4: JSON takes only straight double quotes.'],
  ['kata.json', '"minutes"', '\u00a0"minutes"', 'line 7: JSON does not allow a no-break space (U+00A0) here.'],
  ['kata.json', ': 20', ':\u200b20', 'line 7: JSON does not allow an invisible character (U+200B) here.'],
  ['kata.json', '20,', '20，', 'line 7: JSON does not allow the character ， (U+FF0C) here.'],
  ['kata.json', '"minutes"', '"minutes\u00a0"', 'with a no-break space (U+00A0) in it.'],
  ['kata.json', '"counter"', '"counter”', 'line 4: the curly quote ” does not end a text.'],
  ['kata.json', '"slug"', '"slug”', 'line 4: the curly quote ” does not end a text.'],
  ['kata.json', '"loss"', '"loss”', 'line 13: the curly quote ” does not end a text.'],
  ['kata.json', '"counter"', '"a \\\\ \\le b"', 'line 4: JSON has no escape \\le. Write a backslash as \\\\.'],
  ['kata.json', '"counter"', '"C:\\users"', 'line 4: JSON has no escape \\users.'],
  ['kata.json', '"counter"', '"a “b”,\nc"', 'line 4: a text has a line break in it.'],
  ['kata.json', '"counter"', '"a\\\\\tb"', 'line 4: a text has a tab in it.'],
  ['kata.json', '"counter"', '"a\vb"', 'line 4: a text has an invisible character (U+000B) in it.'],
  ['kata.json', '"counter"', '"a \\\nb"', 'line 4: a text has a lone backslash in it.'],
  ['mutants.json', 'waiting.length > 0', '\\d+', 'JSON has no escape \\d.'],
  ['kata.json', '"minutes": 20', '"minutes": True', 'line 7: this is not valid JSON.'],
  ['kata.json', '"all-counted"', '"answered"', 'line 26: "answered" is there twice.'],
  ['kata.json', '"minutes": 20,', '', 'kata.json: minutes is missing. Add it, as a number.'],
  ['kata.json', '"max": 3', '"max": 9', 'kata.json: nodes.max must be at most 7.'],
  ['kata.json', '"reply": "null"', '"returns": "null"', 'unknown field "returns". Use only doc, arguments, reply.'],
  ['kata.json', '"amount"', '"node"', 'the name operations.add.arguments.node is taken'],
  ['kata.json', '"loss"', '"drops"', 'faults.2 must be one of "reordering", '],
  ['kata.json', '"format": 1', '"format": 2', 'format must be 1, the only format that this version reads.'],
  ['mutants.json', '"acknowledged.js"', '"other.js"', 'never-repeats.of must name a solution: acknowledged.js,'],
  ['mutants.json', '"answered"', '"toString"', 'silent-add.killedBy must name a rule: never-too-high,'],
  ['mutants.json', 'waiting.length > 0', 'waiting', 'a part is there 3 times, not once'],
  ['mutants.json', 'waiting.length > 0', '', 'must not start with an empty text'],
  ['mutants.json', '[["waiting.length > 0", "false"]]', '["waiting.length > 0", "false"]', 'edits.0 must be a pair'],
  ['hints.md', /## /g, '### ', 'hints.md has no hint.'],
  ['prompt.md', /[^]*/, '\n', 'prompt.md is empty.'],
])('in %s, changing %s to %j is explained', (path, part, replacement, sentence) => {
  const changed = new Map(files).set(path, files.get(path)!.replace(part, replacement));
  expect(() => parseFolder(changed)).toThrow(sentence);
});

test('comments and trailing commas change nothing, and a text may look like either', () => {
  const summary = 'See http://example.org/* and [1,]';
  const plain = new Map(files).set('kata.json', files.get('kata.json')!.replace(/(?<="summary": ").*(?=")/, summary));
  const annotated = new Map(plain);
  for (const path of ['kata.json', 'mutants.json']) {
    const withCommas = plain.get(path)!.replaceAll(/(?<=\S)(?=\n *[\]}])/g, ', // "A quote, and a {');
    annotated.set(path, `/* By “me”.\n */ ${withCommas}// The end`);
  }
  expect(parseFolder(annotated)).toEqual(parseFolder(plain));
  expect(parseFolder(annotated).description.summary).toBe(summary);
});

test('a mutants.json in which everything is commented out has no mutants', () => {
  const commented = files.get('mutants.json')!.replaceAll(/^/gm, '// ');
  expect(parseFolder(new Map(files).set('mutants.json', commented)).mutants).toEqual([]);
});

test.each(['[', '{"a":'])('a file full of %s is refused before the stack overflows', (opening) => {
  const nested = new Map(files).set('kata.json', opening.repeat(fileBytesMax / opening.length));
  expect(() => parseFolder(nested)).toThrow('kata.json, line 1: more than 50 brackets are open here.');
});

const indented = ' '.repeat(30_000);
const manyLines = Array<string>(6_000).fill('b');

test.each([
  ['a part that is everywhere', indented + 'a'.repeat(30_000), ['a', manyLines], 'is there too often'],
  ['a long part that is everywhere', 'a'.repeat(60_000), ['a'.repeat(30_000), ''], 'is there too often'],
  ['a part that outgrows the solution', `${indented}b`, [manyLines, ''], 'is there 0 times'],
  ['a replacement that outgrows the limit', `${indented}a`, ['a', manyLines], 'would be larger than 64 KiB'],
  ['too many bytes', `${indented}a`, ['a', 'é'.repeat(20_000)], 'would be larger than 64 KiB'],
])('an edit with %s is refused, and costs a page nothing', (_what, solution, edit, sentence) => {
  const mutants = JSON.stringify({ large: { of: 'large.js', bug: 'Grows.', edits: [edit] } });
  const changed = new Map(files).set('solutions/large.js', solution).set('mutants.json', mutants);
  expect(() => parseFolder(changed)).toThrow(sentence);
  expect(parseWithoutMutants(changed).solutions).toHaveLength(3);
});
