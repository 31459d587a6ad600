import { expect, test } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { clearestOf } from './clearest.ts';

const on = (node: number, at: number): TraceEvent => ({ node, at, kind: at === 0 ? 'start' : 'timer', state: {} });

/** The sentence's times cite the last events, in order. */
function violation(message: string, ...events: TraceEvent[]): Violation {
  const cited = [...message.matchAll(/ ms/g)].map(({ index }) => index + 3);
  const causes = cited.map((_, place) => events.length - cited.length + place);
  const counterexample = { seed: 1, schedule: [], shrunkFrom: 99, violatedAt: events.length - 1, causes, cited };
  return { invariant: 'a', bonus: false, message, counterexample: { ...counterexample, trace: { nodes: 2, events } } };
}

const twoLeaders = 'Node 1 became leader at 311 ms, and so did node 0 at 312 ms.';
const stray = violation(twoLeaders, on(0, 0), on(0, 309.8), on(0, 312));
const drawn = violation(twoLeaders, on(0, 0), on(1, 0), on(0, 200), on(1, 311), on(0, 312));

test('a longer example is chosen if the shortest cites an event that contradicts its sentence', () => {
  expect(clearestOf([stray, drawn])).toEqual(drawn);
});

test('a citation that contradicts its sentence is dropped if there is no better example', () => {
  expect(clearestOf([stray])!.counterexample).toMatchObject({ causes: [2], cited: [twoLeaders.length - 1] });
});

test('an example that draws both leaders beats one with a scripted leader, unless far longer', () => {
  const played = violation('Node 1 leads, and so does node 0 at 312 ms.', on(0, 0), on(0, 312));
  const filler = Array.from({ length: 20 }, (_, at) => on(1, at));
  const long = violation(twoLeaders, on(0, 0), ...filler, on(1, 311), on(0, 312));
  expect(clearestOf([played, drawn])).toEqual(drawn);
  expect(clearestOf([played, long])).toEqual(played);
});

test('the shortest example wins, unless it is a single event and a short story exists', () => {
  const [dot, two, three] = [1, 2, 3].map((length) =>
    violation('It broke.', ...Array.from({ length }, (_, at) => on(0, at))),
  );
  expect(clearestOf([dot!, three!, two!])).toEqual(two);
  expect(clearestOf([])).toBeNull();
});

test('the example for a class has none of its learner’s variables or lines', () => {
  const { counterexample } = drawn;
  const own: Partial<TraceEvent> = { variables: [['secret', 0]], lines: [{ line: 7, within: 'hear' }] };
  const events = counterexample.trace.events.map((event) => ({ ...event, ...own }));
  const trace = { ...counterexample.trace, events, values: ['"mine"'] };
  expect(clearestOf([{ ...drawn, counterexample: { ...counterexample, trace } }])).toEqual(drawn);
});
