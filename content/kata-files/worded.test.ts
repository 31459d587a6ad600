import { expect, test } from 'vitest';
import { parseAuthorsText } from '../kata-text/parse-text.ts';
import { foldTitle, guidedRules } from '../kata-text/prompt-outline.ts';
import { type Section, titleText } from '../kata-text/sections.ts';
import { sectionsText } from '../testing/prompt-faults.ts';
import { findDescription } from './find-description.ts';
import { wordAuthorsTexts } from './worded.ts';

const description = findDescription('quorum-register')!;
const worded = (written: string) =>
  wordAuthorsTexts({ description, prompt: parseAuthorsText('prompt.md', written), hints: [], steps: [] }, {}, {});

function outline(written: string) {
  const { title, short, folds } = worded(written).prompt;
  const text = (section: Section) => sectionsText([section]);
  return {
    title,
    short: short.map((section) => ({ title: titleText(section), text: text(section) })),
    folds: folds.map((fold) => ({ ...foldTitle(fold), text: text(fold) })),
  };
}
const generated = outline('# Title').folds;

test('a prompt without headings or markers gets a title, and a place for each rule', () => {
  const written = '\uFEFFKeep one value.\n\n### Notes\n\nAnswer soon.\n';
  expect(outline(written)).toEqual({
    title: description.title,
    short: [{ title: '', text: 'Keep one value.\nNotes\nAnswer soon.' }],
    folds: generated,
  });
  expect(guidedRules(worded(written)).map(({ rule }) => rule)).toEqual(Object.keys(description.rules));
});

test('a prompt keeps its text under any headings', () => {
  expect(outline('# Mine\n\nFirst.\n\n# Again\n\nSecond.\n\nUnderlined `x`\n---\n\nThird.')).toMatchObject({
    title: 'Mine',
    short: [
      { title: '', text: 'First.' },
      { title: 'Again', text: 'Second.' },
      { title: 'Underlined `x`', text: 'Third.' },
    ],
  });
});

test('an author’s fine print comes before the generated one', () => {
  expect(outline('# Mine\n\n## Fine print\n\nLoose.\n\n### Ties: who wins\n\nThe first.').folds).toEqual([
    { title: '', inside: '', text: 'Loose.' },
    { title: 'Ties', inside: 'who wins', text: 'The first.' },
    ...generated,
  ]);
});
