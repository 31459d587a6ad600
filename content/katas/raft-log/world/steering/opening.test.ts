// @slow
import { parse } from 'node:path';
import { expect, test } from 'vitest';
import { playerOf } from '#content/levels/testing/games.ts';
import { mutantOf, mutantsOf } from '#content/testing/mutants.ts';
import { sample } from '#contract/testing/depth.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { judged } from '#grader/kit/testing/replaying.ts';
import { memoise } from '#grader/sandbox/memoise.ts';
import suite from '../../suite/index.ts';
import steer from './index.ts';

const counterexamplesOf = memoise(async (source): Promise<Counterexample[]> => {
  const result = await judged(suite, inProcessProgram(source, { inSteps: true }));
  return (result.kind === 'explored' ? result.violations : [result]).flatMap((one) => one.counterexample ?? []);
});

const at = (counterexample: Counterexample, step: number, ...moves: string[]) => ({
  opening: { kind: 'counterexample', counterexample, step } as const,
  moves,
});

test.each(sample(await mutantsOf('raft-log'), ['figure-eight'], ({ file }) => parse(file).name))(
  'a game opens in the state of each step of a counterexample of $file, but never within an election',
  { timeout: 120_000 },
  async ({ source }) => {
    const play = playerOf(steer, source);
    for (const counterexample of await counterexamplesOf(source)) {
      const hasStandIns = (counterexample.schedule[0]!.standIns as number[]).length > 0;
      for (const [step, { node, kind, state, ledger }] of [...counterexample.trace.events.entries()].slice(-30)) {
        if (ledger?.malformed || ledger?.unfinished) continue;
        const { note, logs, marks } = await play(at(counterexample, step));
        expect(marks.at(-1)?.title).not.toBe('votes');
        if (hasStandIns) expect(note).toContain('from the beginning');
        else if (ledger?.call === 'follow') expect(note).toContain('An election is one move');
        else {
          const row = kind === 'crash' ? { commitIndex: null } : { entries: state.log, commitIndex: state.commitIndex };
          expect(note).toBeUndefined();
          expect(logs!.rows[node]).toMatchObject(row);
        }
      }
    }
  },
);

async function figureEight() {
  const { source } = await mutantOf('raft-log', 'figure-eight');
  const counterexample = (await counterexamplesOf(source)).find(({ trace }) => trace.events.at(-1)!.ledger?.lost)!;
  return { play: playerOf(steer, source), counterexample };
}

test('a player finishes Figure 8 by hand, although the judge has cut the winner off', async () => {
  const { play, counterexample } = await figureEight();
  const { trace, violatedAt, schedule } = counterexample;
  const { node, ledger } = trace.events[violatedAt]!;
  const cutAt = trace.events.findLast((event) => event.kind !== 'local')!.at;
  const cuts = [1, 2].map((offset) => ({ kind: 'cut', at: cutAt, node, to: (node + offset) % trace.nodes }));
  const cutOff = { ...counterexample, schedule: [...schedule, ...cuts] };
  expect((await play(at(cutOff, violatedAt))).note).toContain('cannot be played again');
  expect((await play(at(cutOff, violatedAt - 1))).breaches).toEqual([]);
  const { breaches, logs } = await play(at(cutOff, violatedAt - 1, `elect ${node}`));
  expect(breaches).toMatchObject([{ check: 'lost-entry' }]);
  expect(logs!.lost).toEqual(ledger!.lost);
});

test('a game starts from the beginning if the judge’s own replica took part', async () => {
  const { play, counterexample } = await figureEight();
  const schedule = counterexample.schedule.with(0, { ...counterexample.schedule[0]!, standIns: [0] });
  const { note, marks } = await play(at({ ...counterexample, schedule }, counterexample.violatedAt));
  expect(note).toContain('with your code on every node');
  expect(marks).toEqual([]);
});
