import { expect, test } from 'vitest';
import { folderKatas, judgedKatas } from '../catalogue.ts';
import type { Script } from '../opening/script.ts';
import { countWords } from '../prose/prose.ts';
import { readExample, readOpening } from './read-kata.ts';

const read = await Promise.all(judgedKatas.map(async ({ slug }) => ({ slug, opening: await readOpening(slug) })));
const opened = read.flatMap(({ slug, opening }) => (opening ? { slug, opening } : []));

test.each(opened)('the stored opening of $slug has its script’s words', async ({ slug, opening }) => {
  const { script } = (await import(`../katas/${slug}/opening.ts`)) as { script: Script };
  expect(opening, 'Run: npm run generate -- --openings').toMatchObject({
    paragraphs: script.paragraphs,
    concepts: script.concepts,
    caption: script.caption,
    steps: script.steps.map(({ sentence }) => ({ sentence })),
  });
});

test.each(opened)(
  'the opening of $slug is short enough for one screen',
  ({ opening: { paragraphs, steps, trace } }) => {
    expect(countWords(paragraphs.join(' '))).toBeLessThanOrEqual(105);
    expect(countWords(steps.map(({ sentence }) => sentence).join(' '))).toBeLessThanOrEqual(115);
    expect(steps.filter(({ sentence }) => sentence.length > 160)).toEqual([]);
    expect(trace.events.length).toBeLessThanOrEqual(20);
  },
);

test.each(['outage-postmortem', '../katas/raft-election'])('%s has no opening to read', async (slug) => {
  expect(await readOpening(slug)).toBeNull();
});

test.each(folderKatas)('the folder $slug has a short execution in its opening', async ({ slug }) => {
  const example = await readExample(slug);
  expect(example, 'Run: npm run generate -- --openings').not.toBeNull();
  expect(example!.trace.events.length, 'Pick a shorter one in opening.md').toBeLessThanOrEqual(25);
});
