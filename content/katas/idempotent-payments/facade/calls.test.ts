import { expect, test } from 'vitest';
import { responseIn } from './calls.ts';

test.each([[null], [3], [true]])(
  'a response’s body may be %j without its string, as it could when released',
  (body) => {
    expect(responseIn([400, body])).toEqual({ status: 400, body });
  },
);
