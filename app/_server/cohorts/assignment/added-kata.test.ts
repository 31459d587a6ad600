/** A learner who follows the next step must earn all of an assignment's points, however that kata is defined. */
import { afterAll, expect, test, vi } from 'vitest';
import type * as Catalogue from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { WorkItem } from '#content/standing/work.ts';

// Test files share their modules, and many of those read the catalogue while they load.
vi.resetModules();
vi.doMock('#content/catalogue.ts', async (original) => {
  const real = await original<typeof Catalogue>();
  const kata = real.findKata('raft-election')!;
  const requirement = { ...kata.requirement!, number: 6, demand: 'pass' } as const;
  const explained: Kata = { ...kata, slug: 'explained', required: false, requirement };
  const repeated: Kata = {
    ...explained,
    slug: 'repeated',
    explanation: undefined,
    requirement: { ...requirement, demand: 'two-passes-one-from-memory' },
  };
  const katas = [...real.catalogue, explained, repeated];
  return { ...real, catalogue: katas, findKata: (slug: string) => katas.find((one) => one.slug === slug) };
});
afterAll(() => {
  vi.doUnmock('#content/catalogue.ts');
  vi.resetModules();
});

const { catalogue } = await import('#content/catalogue.ts');
const { nextBestStep } = await import('#content/standing/next-best-step.ts');
const { accepted, attempt, explanation, returned, submission, waiting } =
  await import('#content/testing/work-items.ts');
const { studyPlanOf } = await import('./study-plan.ts');
const { courseProgress } = await import('./course-progress.ts');
const { someCourse } = await import('./testing/some-course.ts');

/** The points and the next step, in a course that adds the kata to the standard. */
function see(kata: string, work: WorkItem[], due: string | null = '2099-01-01T12:00'): [number, string] {
  const courses = [someCourse({ [kata]: { points: 10, due } })];
  const progress = courseProgress(courses, { work, attempts: [] }, Date.UTC(2030, 0));
  const { requirements, katas } = studyPlanOf(courses, progress, work, catalogue);
  return [progress.calendars[0]!.earned, nextBestStep(requirements, katas).href];
}

const onwards = '/katas/logical-clocks?start=practice';

test('an assignment without a sentence needs one timed pass', () => {
  expect(see('raft-log', [])).toEqual([0, '/katas/raft-log?start=practice']);
  expect(see('raft-log', [submission(attempt('raft-log', 'practice'))])).toEqual([0, '/katas/raft-log?start=timed']);
  expect(see('raft-log', [submission(attempt('raft-log', 'timed'))])).toEqual([10, onwards]);
});

test('an optional kata’s sentence is the next step after its pass, and again once it is returned', () => {
  const kata = 'explained';
  const pass = submission(attempt(kata, 'timed'));
  expect(see(kata, [])).toEqual([0, '/katas/explained?start=practice']);
  expect(see(kata, [pass], null)).toEqual([0, '/explanations/explained']);
  expect(see(kata, [pass, explanation(kata, { review: waiting })])).toEqual([0, onwards]);
  expect(see(kata, [pass, explanation(kata, { review: returned })])).toEqual([0, '/explanations/explained']);
  expect(see(kata, [pass, explanation(kata, { review: accepted })])).toEqual([10, onwards]);
});

test('an optional kata stays in the study plan until its own requirement is met', () => {
  const kata = 'repeated';
  const pass = submission(attempt(kata, 'timed'));
  const soon = '2030-01-01T03:00';
  expect(see(kata, [pass], soon)).toEqual([0, '/katas/repeated?start=from-memory']);
  expect(see(kata, [pass, submission(attempt(kata, 'from-memory'))], soon)).toEqual([10, onwards]);
});
