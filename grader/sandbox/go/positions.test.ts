import { expect, test } from 'vitest';
import { positionsIn } from './positions.ts';

const names = ['Process', 'NewProcess', 'receive', 'Receive', 'Send', 'Send', 'NewVerify', 'Verify'];
const declared = names.map((text, index) => ({ kind: 'name', text, line: index + 1, column: 1 }));
const positions = positionsIn(names.join('\n'), declared);

test.each([
  ['Process', 'NewProcess', 2],
  ['receive', 'Receive', 4],
  ['verify', 'Verify', 8],
  ['send', 'Send', undefined],
  ['simulate', undefined, undefined],
  ['solution.(*node).receive', 'receive', 3],
  ['solution.Start.func1', undefined, 3],
])('a verdict calls %s %s, and says that it starts on line %s', (given, name, start) => {
  expect([positions.nameOf(given, 3, 1), positions.startOf!(given, 3)]).toEqual([name, start]);
});
