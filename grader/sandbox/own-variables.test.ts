import { expect, test } from 'vitest';
import { withoutVariables } from './own-variables.ts';

test('dropping variables neither copies nor changes a program’s own data, even if it looks like a trace', () => {
  const state = { nodes: 1, events: [{ at: 0, state: {}, lines: [7] }], values: [1] };
  const event = { at: 0, node: 0, kind: 'send', state, sent: [{ id: 0, from: 0, to: 0, body: state }] };
  const trace = { nodes: 1, events: [{ ...event, variables: [['term', 0]], lines: [{ line: 3 }] }], values: ['1'] };
  const bare = withoutVariables({ events: 1, violations: [{ line: 3, trace }] });
  expect(bare).toStrictEqual({ events: 1, violations: [{ line: 3, trace: { nodes: 1, events: [event] } }] });
  const [kept] = bare.violations[0]!.trace.events;
  expect(kept!.state).toBe(state);
  expect(kept!.sent).toBe(event.sent);
});
