import { expect, it } from 'vitest';
import { placesInLine } from './places-in-line.ts';

it('a browser keeps its place when one above it leaves, and when one arrives that the server lists first', () => {
  const before = [{ session: 'gone' }, { session: 'stays', isSilent: false }];
  const waiters = [{ session: 'new' }, { session: 'stays', isSilent: true }];
  expect(placesInLine(before, waiters)).toEqual([before[0], waiters[1], waiters[0]]);
});
