import { expect, test } from 'vitest';
import { parseOurText } from './parse-text.ts';
import type { Piece } from './pieces.ts';
import { lessonSteps, stepPieces, writtenSteps } from './steps.ts';
import { plainText } from './tree.ts';

const written = (text: string) => writtenSteps(parseOurText(`## Count\n<!-- stage: calm -->\n\n${text}`));
const words = (...pieces: Piece[]): string =>
  pieces
    .flatMap(({ nodes }) => nodes.map((node) => plainText(node).trim()))
    .filter(Boolean)
    .join(' ');

function split(own: string, family?: string): [look: string | undefined, recipe: string] {
  const { look, recipe } = stepPieces(lessonSteps(written(own), family ? written(family) : [])[0]!);
  return [look && words(look), words(...recipe)];
}

test.each(['Watch. <!-- look -->', 'Watch.\n<!-- look -->', 'Watch.\n\n<!--look-->'])(
  'a step’s first paragraph says what to look at: %j',
  (look) => expect(split(`${look}\n\nWrite.`)).toEqual(['Watch.', 'Write.']),
);

test('a kata’s own sentence replaces its family’s', () => {
  const family = 'Theirs. <!-- look -->\n\nShared.';
  expect(split('Own.', family)).toEqual(['Theirs.', 'Shared. Own.']);
  expect(split('Ours. <!-- look -->\n\nOwn.', family)).toEqual(['Ours.', 'Shared. Own.']);
  expect(split('Ours. <!-- look -->', family)).toEqual(['Ours.', 'Shared.']);
});

test('no text is lost if the marker is missing or misplaced, or if no recipe follows', () => {
  expect(split('Write.')).toEqual([undefined, 'Write.']);
  expect(split('Write.\n\nWatch. <!-- look -->')).toEqual([undefined, 'Write. Watch.']);
  expect(split('Watch. <!-- look -->')).toEqual([undefined, 'Watch.']);
});
