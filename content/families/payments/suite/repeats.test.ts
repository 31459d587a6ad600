// @slow
import { expect, test } from 'vitest';
import table from '#content/katas/idempotent-payments/suite/index.ts';
import dynamodb from '#content/katas/payments-on-dynamodb/suite/index.ts';
import redis from '#content/katas/payments-on-redis/suite/index.ts';
import { mutantsOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { playOnce } from '#grader/kit/scenario/playing.ts';
import type { KitSuite } from '#grader/kit/suite.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { sessionLog } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import type { History } from '../world/history.ts';
import type { Schedule } from '../world/schedule.ts';
import { repeats } from './repeats.ts';

/** Plays every directed schedule, and compares each supposed repeat with its original. Returns how many there are. */
async function checkedRepeats(suite: KitSuite, source: string): Promise<number> {
  const program = inProcessProgram(source, { inSteps: true });
  const subject = subjectOf(program);
  const originals: { key: string; gist: string; isRepeatedBy(other: Schedule): boolean }[] = [];
  const plays = suite.scenarios.flatMap(({ plan, directed }) => (plan.repeats ? directed : []));
  for (const play of plays) {
    const log = sessionLog(subject.meter);
    const outcome = await inTime(playOnce({ program, subject }, play, 1, log), { hearsRejections: true });
    if (outcome.kind === 'crashed') continue;
    const history = outcome.observed as History;
    const calls = history.calls.map(({ args, outcome, settledAt, slowed }) => [args, outcome, settledAt, slowed]);
    const gist = JSON.stringify([log.hash(), calls, [...outcome.findings.keys()]]);
    const key = repeats.keyOf(history.schedule);
    const original = originals.find((one) => one.key === key && one.isRepeatedBy(history.schedule));
    if (original) expect(gist).toBe(original.gist);
    else originals.push({ key, gist, ...repeats.testFrom(history) });
  }
  return plays.length - originals.length;
}

test.for([
  ['idempotent-payments', table],
  ['payments-on-redis', redis],
  ['payments-on-dynamodb', dynamodb],
] as const)('%s skips only schedules that would repeat an execution', async ([slug, suite]) => {
  const [first, ...others] = solutionsOf(slug);
  expect(await checkedRepeats(suite, first!.source)).toBeGreaterThan(100);
  // Only the sandbox has a virtual date.
  const mutants = (await mutantsOf(slug)).filter(({ leads, source }) => leads && !/\bDate\b/.test(source));
  for (const { source } of byDepth([], [...others, ...mutants])) await checkedRepeats(suite, source);
});
