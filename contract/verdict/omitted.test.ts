import { expect, test } from 'vitest';
import { omittedAmong } from './omitted.ts';

test('a gap is where the events are missing, however many others are left out', () => {
  expect(omittedAmong({}, [0, 1, 5, 6], [2, 3, 4])).toEqual({ omitted: [{ before: 2, events: 3 }] });
  expect(omittedAmong({ omitted: [{ before: 5, events: 9, what: '9 beats' }] }, [0, 1, 5, 6])).toEqual({
    omitted: [{ before: 2, events: 9, what: '9 beats' }],
  });
});

test('gaps that meet are one, and what both were in a few words is not said', () => {
  const omitted = [{ before: 3, events: 9, what: '9 beats' }];
  expect(omittedAmong({ omitted }, [0, 1, 5], [2, 3, 4])).toEqual({ omitted: [{ before: 2, events: 12 }] });
});

test('nothing is missing where everything is there, and nothing after the end', () => {
  expect(omittedAmong({}, [0, 1, 2])).toEqual({});
  expect(omittedAmong({ omitted: [{ before: 5, events: 9 }] }, [0, 1, 2])).toEqual({});
});
