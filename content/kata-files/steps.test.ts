// @slow
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { SessionResult } from '#contract/judge/judge-session.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { checkNextStep } from '#grader/kit/step-checks.ts';
import type { KitSuite } from '#grader/kit/suite.ts';
import { checkedSteps } from '#grader/kit/testing/checked-steps.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { bespokeKatas, judgedKatas } from '../catalogue.ts';
import { parseOurText } from '../kata-text/parse-text.ts';
import { lessonSteps, writtenSteps } from '../kata-text/steps.ts';
import { countWords } from '../prose/prose.ts';
import { sectionsText } from '../testing/prompt-faults.ts';
import { solutionsOf } from '../testing/solutions.ts';
import { readShippedMaterial } from './material.ts';
import { folderOf } from './read-kata.ts';

const numbers = 'no one two three four five six seven eight nine ten eleven twelve'.split(' ');

test('a step takes its family’s text and settings, and adds its own', () => {
  const family = writtenSteps(
    parseOurText('## Claim\n\n<!-- stage: retries; hint: 2 -->\n\nShared.\n\n## Unused\n\nNo.'),
  );
  const own = writtenSteps(
    parseOurText('<!-- family: x -->\n\n## Claim\n\n<!-- hint: 3 -->\n\nOwn.\n\n## Last\n<!-- stage: end -->\nAll.'),
  );
  const steps = lessonSteps(own, family).map(({ sections, ...step }) => ({
    ...step,
    text: sectionsText(sections).trim(),
  }));
  expect(steps).toEqual([
    { title: 'Claim', stage: 'retries', hint: 3, text: 'Shared.\n\nOwn.' },
    { title: 'Last', stage: 'end', hint: null, text: 'All.' },
  ]);
});

// A folder need not have a lesson.
const withLessons = judgedKatas.filter(
  ({ slug, inFolder }) => !inFolder || existsSync(join(folderOf(slug), 'steps.md')),
);

describe.each(withLessons)('the lesson of $slug', ({ slug, languages, inFolder }) => {
  test('every stage has steps, in order, and each step a hint', async () => {
    const { steps, stages, texts } = await readShippedMaterial(slug);
    const order = steps.map(({ stage }) => stage).filter((stage, index, all) => stage !== all[index - 1]);
    expect(order).toEqual(stages.map(({ id }) => id));
    expect(steps.filter(({ hint }) => hint === null || hint > texts.hints.length)).toEqual([]);
  });

  test.each(languages)('a step takes about 60 words in %s', async (language) => {
    const { steps } = (await readShippedMaterial(slug)).textsIn(language);
    const counts = steps.map(({ sections }) => countWords(sectionsText(sections)));
    expect(Math.min(...counts)).toBeGreaterThan(25);
    expect(Math.max(...counts)).toBeLessThanOrEqual(85);
  });

  test.each(languages)('the prompt counts the stages that a verdict counts in %s', async (language) => {
    const material = await readShippedMaterial(slug);
    const { short, folds } = material.textsIn(language).prompt;
    const said = /in (\w+) stages/.exec(sectionsText([...short, ...folds]))?.[1];
    // A folder's author need not count them.
    if (said !== undefined || !inFolder) expect(numbers.indexOf(said!)).toBe(material.stages.length);
  });
});

// `kata check` tests the same for a kata in a folder.
describe.each(bespokeKatas)('the checks of $slug', async ({ slug }) => {
  const suite = ((await import(`../katas/${slug}/suite/index.ts`)) as { default: KitSuite }).default;

  test('each step but a stage’s last has a check', async () => {
    const { steps } = await readShippedMaterial(slug);
    expect(suite.stages.some(({ checks }) => checks)).toBe(true);
    expect(suite.stages.flatMap(({ id, checks = [] }) => [id, ...checks.map(() => id)])).toEqual(
      steps.map(({ stage }) => stage),
    );
  });

  test('every solution passes every check', { timeout: 60_000 }, async () => {
    for (const { file, source } of solutionsOf(slug)) {
      const program = inProcessProgram(source, { inSteps: true });
      for (const seed of byDepth([1], [1, 20, 300, 4_000]))
        for (const { id: stage, checks = [] } of suite.stages) {
          const stages = suite.stages.map(({ id }) => ({ id, outcome: id === stage ? 'broken' : 'held' }));
          const options = {
            ...suite,
            harms: new Set<string>(),
            unfinishedAs: 'failed' as const,
            evidence: undefined,
            program,
            subject: subjectOf(program),
            seed,
          };
          const result = { kind: 'explored', stages } as SessionResult;
          const steps = await inTime(
            checkedSteps((before) => checkNextStep(options, result, before)),
            suite,
          );
          expect(steps?.within, `${file} with seed ${seed}`).toEqual({ stage, held: checks.length });
        }
    }
  });
});
