import { expect, test } from 'vitest';
import { omittedAmong } from './omitted.ts';

test('a trace marks a gap at the place of its missing events', () => {
  expect(omittedAmong({}, [0, 1, 5, 6], [2, 3, 4])).toEqual({ omitted: [{ before: 2, events: 3 }] });
  expect(omittedAmong({ omitted: [{ before: 5, events: 9, what: '9 beats' }] }, [0, 1, 5, 6])).toEqual({
    omitted: [{ before: 2, events: 9, what: '9 beats' }],
  });
});

test('adjacent gaps merge, and lose their summaries', () => {
  const omitted = [{ before: 3, events: 9, what: '9 beats' }];
  expect(omittedAmong({ omitted }, [0, 1, 5], [2, 3, 4])).toEqual({ omitted: [{ before: 2, events: 12 }] });
});

test('a trace marks no gap if it is whole, or after its end', () => {
  expect(omittedAmong({}, [0, 1, 2])).toEqual({});
  expect(omittedAmong({ omitted: [{ before: 5, events: 9 }] }, [0, 1, 2])).toEqual({});
});
