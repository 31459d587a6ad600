import { expect, test } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Cause } from '#contract/verdict/verdict.ts';
import { chargedTwice, type Told, twoLeaders } from '#ui/execution/diagram/testing/executions.ts';
import { shownOf } from '#ui/execution/story/execution.ts';
import { firstStep } from './first-step.ts';
import { storyOf } from './shown-lines.ts';

function opensAt(told: Told, cause?: Cause): number {
  const counterexample = { ...told, causes: [...told.causes], seed: 1, schedule: [], shrunkFrom: 1 };
  const violation = { invariant: 'some-rule', bonus: false, message: '', counterexample, cause };
  const execution = { kind: 'violation', violation } as const;
  return firstStep(storyOf(shownOf(execution)), execution, true);
}

test('the viewer opens at the cause, or else just before the harm', () => {
  expect(opensAt(twoLeaders, { invariant: 'another', message: '', causes: [5] })).toBe(5);
  expect(opensAt(twoLeaders)).toBe(14);
  expect(opensAt(chargedTwice)).toBe(6);
});

test('if a response is the harm, the viewer opens before the call that would bring it about', () => {
  const response: TraceEvent = { at: 10, node: 1, kind: 'local', state: { answer: 201 } };
  const trace = { ...chargedTwice.trace, events: [...chargedTwice.trace.events.slice(0, 6), response] };
  expect(opensAt({ trace, causes: [6], violatedAt: 6 })).toBe(2);
});
