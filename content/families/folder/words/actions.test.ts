import { expect, test } from 'vitest';
import { traceOf } from '../suite/play/trace.ts';
import { described, toy } from '../suite/testing/toy.ts';
import { describeActions } from './actions.ts';

test.each([
  ['env.disk.save(1); env.tell(2);', ['saves 1', 'calls tell(2)']],
  ['env.tell(2); env.disk.save(1);', ['calls tell(2)', 'saves 1']],
  ['env.disk.save(0); env.tell(2); env.disk.save(1);', ['calls tell(2)', 'saves 1']],
])('an event tells its calls in the order of %s', (calls, told) => {
  const source = `export class Node { constructor(env) { ${calls} } get() {} put() {} receive() {} }`;
  const trace = traceOf(toy(described({ faults: ['restarts'] }), source).played(0));
  expect(describeActions(trace, [], 0, 40).done).toEqual(told);
});
