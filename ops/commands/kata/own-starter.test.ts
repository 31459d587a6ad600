// @slow
/** A kata to repair, as `grade` and `kata check` judge it. */
import { afterAll, expect, test } from 'vitest';
import { tryProgram } from '#content/folder-files/check/check-kata.ts';
import { findingLine } from '#content/folder-files/check/report-lines.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { afterRepairs, fiveBugs } from '#content/folder-files/testing/five-bugs.ts';
import { judgedForAuthor } from '#content/kata-files/judged-folder.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { earnsShare } from '#contract/verdict/stages.ts';
import { createJudge } from '#grader/judge.ts';
import { billedGrading } from './check-folder.ts';

const kata = parseFolder(fiveBugs);
const judge = createJudge({ katas: [judgedForAuthor(kata)], children: 1, forAuthor: true });
afterAll(() => judge.close());

const request = { kata: kata.description.slug, language: 'typescript', seed: 1 } as const;

test('a starter with five bugs earns nothing untouched, and more with each repair', async () => {
  const shares = [];
  for (let repairs = 0; repairs <= 5; repairs++)
    shares.push(stagesOf(await judge.grade({ ...request, source: afterRepairs(repairs) })).filter(earnsShare).length);
  expect(shares).toEqual([0, 1, 2, 3, 5, 6]);
});

test('without `ownStarter`, the same folder ignores its starter, and forgives the first of those bugs', async () => {
  const lenient = parseFolder(
    new Map(fiveBugs).set('kata.json', JSON.stringify({ ...kata.description, ownStarter: undefined })),
  );
  expect(lenient.starters).toEqual([]);
  const verdict = await judge.on(judgedForAuthor(lenient)).grade({ ...request, source: afterRepairs(0) });
  expect(stagesOf(verdict)[0]).toMatchObject({ outcome: 'broken', earns: true });
});

test.each([
  ['accepts five bugs', afterRepairs(0), 'good', 'Your starter.ts earns no stage with 5 seeds.'],
  ['refuses four', afterRepairs(1), 'bad', 'Your starter.ts earns a stage with seed 1'],
  ['refuses half a line', `${afterRepairs(0)}\nif (`, 'bad', 'Your starter.ts does not compile.'],
])('the check %s', async (_, source, mark, words) => {
  const starter = { ...kata.starters[0]!, source };
  const finding = await tryProgram(kata, 'own starter', starter, billedGrading(judge), { seeds: 1 });
  expect(findingLine(finding)).toMatchObject({ mark, text: expect.stringContaining(words) });
});
