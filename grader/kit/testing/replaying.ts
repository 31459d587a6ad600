/** Judges and replays in this process, for the tests of a suite's `fromData`. */
import { expect } from 'vitest';
import type { Program, SessionResult } from '#contract/judge/judge-session.ts';
import type { Replay } from '#contract/verdict/replay.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import type { KitSuite } from '../suite.ts';
import { inTime } from './in-time.ts';

/** The seed of every verdict here. */
export const verdictSeed = 7301;

/** A whole session. It lets microtasks run between steps, as the sandbox does. */
export async function judged(suite: KitSuite, program: Program, replay?: Replay): Promise<SessionResult> {
  const session = suite.open(program, { seed: verdictSeed, schedules: 1_000, replay });
  await inTime(session.exploring(Infinity), suite);
  return inTime(session.concluding(), suite);
}

/** Asserts that `wrong` fails, and that each counterexample replays identically on it and passes on `mended`. */
export async function expectToReplay(suite: KitSuite, wrong: Program, mended: Program): Promise<void> {
  const failures = failuresOf(await judged(suite, wrong));
  expect(failures).not.toEqual([]);
  for (const failure of failures) {
    const { invariant, seed, schedule } = failure;
    const replay = JSON.parse(JSON.stringify({ invariant, seed, schedule })) as Replay;
    const again = failuresOf(await judged(suite, wrong, replay));
    expect(again.find((other) => other.invariant === invariant)).toEqual(failure);
    const passed = await judged(suite, mended, replay);
    expect(passed).toMatchObject({ kind: 'explored', schedules: 1 });
    expect(failuresOf(passed).filter((other) => !other.bonus)).toEqual([]);
  }
}

/** Everything that a replay must repeat. It starts from the shrunk schedule, and knows no stages. */
function failuresOf(result: SessionResult) {
  const gist = ({ shrunkFrom: _, ...counterexample }: Counterexample) => counterexample;
  if (result.kind === 'explored')
    return result.violations.map(({ counterexample, stage: _, lead: __, ...violation }) => ({
      ...violation,
      ...gist(counterexample),
    }));
  const { error: message, counterexample } = result;
  return counterexample ? [{ invariant: undefined, bonus: false, message, ...gist(counterexample) }] : [];
}
