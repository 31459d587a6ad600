import { expect, test } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { narrate, type Script } from './script.ts';

const ping = { id: 0, from: 0, to: 1, type: 'ping' };
const vote = { id: 1, from: 1, to: 0, type: 'vote' };
const played: TraceEvent[] = [
  { at: 0, node: 0, kind: 'timer', sent: [ping], state: { votes: [0] } },
  { at: 1, node: 1, kind: 'receive', message: ping, sent: [vote], state: { votes: [] } },
  { at: 2, node: 0, kind: 'receive', message: vote, state: { votes: [0, 1] } },
  { at: 3, node: 1, kind: 'crash', state: { votes: [] } },
];
const asks = { event: { node: 0 }, sentence: 'It asks.' };
const wins = { event: { state: { votes: [0, 1] } }, sentence: 'It wins.' };

test('each step takes the next event that matches, and the last step ends the execution', () => {
  const { steps, events } = narrate({ steps: [asks, asks] }, played);
  expect(steps.map(({ event }) => event)).toEqual([0, 2]);
  expect(events).toEqual(played.slice(0, 3));
});

test.each<[string, Script['steps']]>([
  ['comes out of order', [wins, asks]],
  ['states another value', [{ ...asks, event: { sent: [{ type: 'pong' }] } }]],
  ['lists only part of an array', [{ ...asks, event: { at: 2, state: { votes: [0] } } }]],
])('the error names a step that %s', (_, steps) => {
  expect(() => narrate({ steps }, played)).toThrow('no event for the step “It asks.”');
});

test('an omitted message leaves neither of its ends in the picture', () => {
  expect(narrate({ steps: [wins], omits: ['ping'] }, played)).toEqual({
    steps: [{ event: 1, sentence: 'It wins.' }],
    events: [{ at: 1, node: 1, kind: 'local', sent: [vote], state: { votes: [] } }, played[2]],
  });
});
