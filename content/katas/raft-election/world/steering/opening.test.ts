// @slow
import { parse } from 'node:path';
import { expect, test } from 'vitest';
import { playerOf } from '#content/levels/testing/games.ts';
import { mutantOf, mutantsOf } from '#content/testing/mutants.ts';
import { offeredIn, steeredSchema } from '#contract/game/steering.ts';
import { sample } from '#contract/testing/depth.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { judged } from '#grader/kit/testing/replaying.ts';
import { memoise } from '#grader/sandbox/memoise.ts';
import { program } from '../../levels/program.ts';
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
const isScripted = ({ schedule }: Counterexample) => schedule[0]!.scripted === true;

const names = ['votes-for-everyone', 'vote-forgotten-at-restart', 'vote-cleared-in-a-save-of-its-own'];

test.each(sample(await mutantsOf('raft-election'), names, ({ file }) => parse(file).name))(
  'a game opens in the state of each step of a counterexample of $file, unless it is scripted',
  async ({ source }) => {
    const play = playerOf(steer, source);
    for (const counterexample of await counterexamplesOf(source)) {
      const { events, nodes } = counterexample.trace;
      for (const [step, { node, kind, state, ledger }] of [...events.entries()].slice(-30)) {
        if (ledger?.malformed) continue;
        const position = await play(at(counterexample, step));
        const { note, lanes, told } = position;
        steeredSchema.parse({ kind: 'position', position });
        expect([lanes.length, told]).toEqual([nodes, []]);
        if (isScripted(counterexample)) {
          expect(note).toContain('from the beginning, with your code on every node');
          continue;
        }
        expect(note).toBeUndefined();
        const isDown = kind === 'crash' || ledger?.crashBetweenSaves;
        const { status, facts } = lanes[node]!;
        expect([status, facts[0]!.value, facts[1]!.value]).toEqual(
          isDown ? ['Down', '–', '–'] : [state.state, state.currentTerm, state.votedFor].map(String),
        );
      }
    }
  },
);

test('a player finishes a counterexample by hand, or averts it', async () => {
  const { source } = await mutantOf('raft-election', 'votes-for-everyone');
  const play = playerOf(steer, source);
  const counterexample = (await counterexamplesOf(source)).find(
    (one) => !isScripted(one) && one.trace.events[one.violatedAt]!.state.state === 'Leader',
  )!;
  const { trace, violatedAt } = counterexample;
  const { message, state } = trace.events[violatedAt]!;
  const failedAfter = async (verb: string) => {
    const move = `${verb} answer ${message!.from}>${message!.to} t${Number(state.currentTerm)}`;
    return (await play(at(counterexample, violatedAt - 1, move))).breaches.map(({ check }) => check);
  };
  expect(await failedAfter('deliver')).toContain('two-leaders');
  expect(await failedAfter('drop')).not.toContain('two-leaders');

  const otherCode = playerOf(steer, program.replace('150 + ms', '151 + ms'));
  expect((await otherCode(at(counterexample, violatedAt))).note).toContain('cannot be played again');
});

test('a game opens just before the step in which the code threw', async () => {
  const source = program.replace('onHeartbeat(from, m) {', '$& if (m.leaderId === 0) throw new Error("boom");');
  const [counterexample] = await counterexamplesOf(source);
  const play = playerOf(steer, source);
  const position = await play(at(counterexample!, counterexample!.violatedAt));
  expect(position.note).toContain('you start just before it');
  const move = offeredIn(position).find((name) => name.startsWith('deliver heartbeat 0'))!;
  expect((await play(at(counterexample!, counterexample!.violatedAt, move))).threw?.error).toBe('Error: boom');
});
