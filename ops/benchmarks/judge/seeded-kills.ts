/**
 * How many mutants the seeded schedules kill by themselves. The directed ones were written for these mutants, so leaving
 * them out imitates bugs that nobody has thought of.
 */
import { playOnce } from '#grader/kit/scenario/playing.ts';
import { schedulesOf } from '#grader/kit/scenario/schedules.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { tallyLog } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { executionCeilingOf } from '#grader/kit/event-limits.ts';
import { type Figure, figuresOf } from './figures.ts';
import type { MeasuredKata } from './katas.ts';

const seeds = [1, 2, 3, 4, 5];

/** Leaves out the mutants whose rule no seeded schedule checks. */
export async function measureSeededKills(kata: MeasuredKata): Promise<Figure[]> {
  const checked = kata.suite.scenarios.flatMap(({ share, rules }) => (share > 0 ? rules : [])).map(({ id }) => id);
  const mutants = kata.mutants.filter(({ killedBy }) => checked.includes(killedBy));
  let kills = 0;
  for (const { source } of mutants) for (const seed of seeds) if (await isKilled(kata, source, seed)) kills += 1;
  return figuresOf(kata.slug, [
    ['seeded schedules', kata.schedules - kata.suite.directed, 'schedules'],
    [`mutants that they kill, five seeds × ${mutants.length}`, kills, `of ${seeds.length * mutants.length}`],
  ]);
}

async function isKilled({ suite, schedules }: MeasuredKata, source: string, sessionSeed: number): Promise<boolean> {
  const program = inProcessProgram(source, { inSteps: true });
  const subject = subjectOf(program, executionCeilingOf(suite.ceiling));
  const scheduleAt = schedulesOf(suite.scenarios, sessionSeed);
  for (let index = suite.directed; index < schedules; index++) {
    const { play, seed } = scheduleAt(index)!;
    const playing = playOnce({ program, subject }, play, seed, tallyLog(subject.meter));
    const outcome = await inTime(playing, suite);
    if (outcome.kind === 'crashed' || suite.rules.some((id) => outcome.findings.has(id))) return true;
  }
  return false;
}
