import { expect, test } from 'vitest';
import { folderKatas } from '#content/catalogue.ts';
import { findDescription } from '#content/kata-files/find-description.ts';
import { blocksIn, commentsIn, rulesIn } from '#content/kata-text/markers.ts';
import { parseOurText } from '#content/kata-text/parse-text.ts';
import { promptOutline } from '#content/kata-text/prompt-outline.ts';
import { readFolderWording } from '#content/kata-files/read-vocabulary.ts';
import { typeProblems } from '#content/testing/type-problems.ts';
import { fileNameIn, languages } from '#contract/language/languages.ts';
import { translate } from '#contract/language/vocabulary.ts';
import { gossip, rollCall } from '../testing/additions.ts';
import { awkward } from '../testing/awkward.ts';
import { contractOf, finePrintOf, signaturesOf, starterOf } from './index.ts';
import { goPackageOf } from './names.ts';

const shipped = folderKatas.map(({ slug }) => findDescription(slug)!);

test.each([...shipped, awkward, rollCall.description, gossip.description])(
  'all that is generated for $slug fits 80 columns',
  (description) => {
    const texts = languages.flatMap((one) =>
      [contractOf, starterOf, signaturesOf].map((write) => write(description, one)),
    );
    const lines = texts.join('').replaceAll('\t', '    ').split('\n');
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  },
);

test('keywords and comments’ ends in a description still give valid TypeScript and JavaScript @slow', () => {
  const files = (['typescript', 'javascript'] as const).map(
    (language) => [fileNameIn(language, 'starter'), starterOf(awkward, language)] as const,
  );
  const use = `import type { Environment } from './json';
    export const use = (environment: Environment): void => environment.new('', 1, 0.5, true);`;
  expect(typeProblems('json', contractOf(awkward, 'typescript'), [...files, ['use.ts', use]])).toEqual([]);
});

test('a contract has a disk and replies only if its kata does', () => {
  for (const language of languages) expect(contractOf(awkward, language)).not.toMatch(/disk|load\(|reply/i);
});

test('TypeScript knows a kata’s groups by their names @slow', () => {
  const use = `import type { Environment } from './roll-call';
    export const view = ({ groups }: Environment): readonly number[] => groups.viewService;
    // @ts-expect-error
    export const other = ({ groups }: Environment): unknown => groups.clients;`;
  const files = [
    ['starter.ts', starterOf(rollCall.description, 'typescript')],
    ['use.ts', use],
  ] as const;
  expect(typeProblems('roll-call', contractOf(rollCall.description, 'typescript'), files)).toEqual([]);
});

test('a kata without operations promises nothing about requests', () => {
  for (const language of languages) expect(contractOf(rollCall.description, language)).not.toMatch(/request/i);
});

test('the fine print says who may crash in each group', () => {
  const group = { requests: true, size: 5 };
  const groups = {
    view: { ...group, survivors: 'all' },
    pair: { ...group, size: 2 },
    left: group,
    right: { ...group, survivors: 'any' },
  } as const;
  expect(finePrintOf({ ...rollCall.description, groups, faults: ['crashes'] })).toContain(
    'The nodes of “view” never crash. Up to 2 nodes of “left” and 4 nodes of “right” may crash for good',
  );
});

test('the fine print states each scene and budget exactly, and a scene’s title can add no marker to it', () => {
  const crowd = { ...gossip.description.scenes!['crowd']!, title: '<!-- refused -->' };
  const finePrint = finePrintOf({ ...gossip.description, scenes: { crowd } });
  expect(finePrint).toContain('It has 25 nodes, and without a fault a message takes 100 ms.');
  expect(finePrint).toContain(
    'all nodes together may send at most 24.5 messages per request. This is the goal “Quiet”.',
  );
  expect(finePrint).toContain('each node may send at most 2,000 bytes.');
  const { tree } = parseOurText(finePrint);
  expect(commentsIn([tree])).toHaveLength(blocksIn(tree).length);
});

test('Go’s package is never a keyword or a standard package', () => {
  const slugs = ['unique-ids', 'go', 'de-fer', 'con-text'];
  expect(slugs.map(goPackageOf)).toEqual(['uniqueids', 'gokata', 'deferkata', 'contextkata']);
});

test('the fine print states each rule, and a rule’s title can add no marker to it', () => {
  const finePrint = parseOurText(finePrintOf(awkward));
  const blocks = blocksIn(finePrint.tree);
  expect(promptOutline(finePrint)).toMatchObject({ short: [], folds: { length: 4 } });
  expect(rulesIn([finePrint.tree])).toEqual(['echoed']);
  expect(commentsIn([finePrint.tree])).toHaveLength(blocks.length);
  expect(blocks.filter(({ marker }) => marker === null)).toEqual([]);
});

test('a language respells the names in the judge’s sentences, but none of their words', () => {
  const prose = 'Call `list` or getID. A list from an undefined array threw it away.';
  const inWordsOf = (language: 'python' | 'go') => translate(prose, readFolderWording(awkward, language).sentences);
  expect(inWordsOf('python')).toBe('Call `list_` or get_id. A list from an undefined array threw it away.');
  expect(inWordsOf('go')).toBe('Call `List` or GetID. A list from an undefined array threw it away.');
});
