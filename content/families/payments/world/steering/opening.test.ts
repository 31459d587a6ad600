// @slow
import { describe, expect, test } from 'vitest';
import { program } from '#content/katas/idempotent-payments/levels/program.ts';
import onTable from '#content/katas/idempotent-payments/suite/index.ts';
import { table } from '#content/katas/idempotent-payments/world/table.ts';
import onDynamo from '#content/katas/payments-on-dynamodb/suite/index.ts';
import onRedis from '#content/katas/payments-on-redis/suite/index.ts';
import { playerOf } from '#content/levels/testing/games.ts';
import { mutantsOf } from '#content/testing/mutants.ts';
import { byDepth } from '#contract/testing/depth.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { endOf } from '#grader/kit/counterexample/counterexample.ts';
import type { KitSuite } from '#grader/kit/suite.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { playSchedule } from '../play/play.ts';
import { asData, at0, request, type Schedule } from '../schedule.ts';
import { traceOf } from '../trace/trace.ts';
import { atTheStart, expectSound, steers, walk } from './testing/games.ts';

const suites: Record<string, KitSuite> = {
  'idempotent-payments': onTable,
  'payments-on-redis': onRedis,
  'payments-on-dynamodb': onDynamo,
};

const at = (counterexample: Counterexample, step: number) =>
  ({ kind: 'counterexample', counterexample, step }) as const;

describe.each(Object.entries(steers))('%s', async (slug, steer) => {
  const suite = suites[slug]!;
  const all = await mutantsOf(slug);
  const few = all.filter(({ leads }) => leads).slice(1, 2);

  test.each(byDepth(few, all))('a game can start at any step of the counterexamples of $file', async (mutant) => {
    const session = suite.open(inProcessProgram(mutant.source), { seed: 1, schedules: byDepth(400, 1_000) });
    await inTime(session.exploring(Infinity));
    const result = await inTime(session.concluding());
    if (result.kind === 'crashed') throw new Error(result.error);
    // Some of the others break only a static rule.
    if (few.includes(mutant)) expect(result.violations).not.toEqual([]);
    const play = playerOf(steer, mutant.source);
    for (const { counterexample } of result.violations) {
      const { events } = counterexample.trace;
      for (let step = events.length - 1; step >= 0; step -= step > 100 ? 97 : 1) {
        const { note, marks } = (await walk(play, at(counterexample, step), step, 2)).position;
        const opening = marks.filter(({ move }) => move === 0);
        const sofar = events.slice(0, step + 1);
        expect(note).toBeUndefined();
        expect(opening.length).toBeLessThan(200);
        expect(opening.filter(({ sign }) => sign === 'charge')).toHaveLength(
          sofar.filter(({ ledger }) => ledger?.moved).length,
        );
        expect(opening.filter(({ title }) => title.startsWith('to pay'))).toHaveLength(
          sofar.filter(({ kind }) => kind === 'start').length,
        );
      }
    }
  });
});

async function recorded(source: string, parts: Partial<Schedule>) {
  const schedule = { requests: [request(at0)], troubles: [], turns: [], ...parts };
  const loaded = inProcessProgram(source);
  loaded.reseed(atTheStart.counterexample.seed);
  const trace = endOf(traceOf(await inTime(playSchedule(table, schedule, subjectOf(loaded), silent))));
  const counterexample = { ...atTheStart.counterexample, schedule: asData(schedule), trace };
  return { counterexample, play: playerOf(steers['idempotent-payments'], source) };
}

test('a game that starts inside a call finishes the call and drops the scheduled faults', async () => {
  const { counterexample, play } = await recorded(program, {
    requests: [request(at0), request(at0, { key: 'odd' })],
    troubles: [{ kind: 'charges-down', until: 2 }],
  });
  const opening = at(counterexample, 1);
  const { marks } = await play({ opening, moves: [] });
  expect(marks.map(({ title }) => title)).toEqual(['to pay 19.99 EUR', 'saves A’s claim', 'insert: true']);
  const paid = await play({ opening, moves: ['effect A', 'effect A'] });
  expect(paid.lanes.map(({ status }) => status)).toEqual(['Said 201 paid', 'Answer saved', '1 charge']);
  expect((await play({ opening, moves: ['planned'] })).lanes[1]!.facts).toContainEqual({ name: 'key', value: 'odd' });
});

test('a game follows a long random poll through a trace with gaps, and draws few marks', async () => {
  const source = `export async function handlePayment(_, { store, sleep }) {
    for (;;) await store.delete('k').then(() => sleep(500 + 500 * Math.random()));
  }`;
  const { counterexample, play } = await recorded(source, { timed: true });
  const { events, omitted } = counterexample.trace;
  expect(omitted).toBeDefined();
  const position = await play({ opening: at(counterexample, events.length - 1), moves: [] });
  expectSound(position);
  expect(position.marks.at(-1)!.title).toBe('runs out of time');
  expect(position.marks.length).toBeLessThan(30);
});

test('a counterexample that cannot be followed starts from the first request, and says so', async () => {
  const { counterexample, play } = await recorded(program, {});
  const { trace, schedule } = counterexample;
  const slower = { ...trace, events: trace.events.map((event) => ({ ...event, at: 2 * event.at })) };
  for (const opening of [
    at({ ...counterexample, trace: slower }, 3),
    at({ ...counterexample, schedule: [...schedule, { kind: 'retired' }] }, 3),
    at(counterexample, 99),
  ])
    expect(await play({ opening, moves: [] })).toMatchObject({
      note: expect.stringContaining('from the first request'),
      marks: [{ detail: 'calls insert' }],
    });
});
