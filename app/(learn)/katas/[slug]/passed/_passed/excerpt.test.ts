import { expect, test, vi } from 'vitest';
import { excerptOf, linesOf, linesWith } from './excerpt.ts';

test('the excerpt shows the part of the learner’s code that deals most with the subject', () => {
  expect(excerptOf(100, [5, 60, 62, 65, 90], 10)).toEqual({ first: 58, last: 67 });
  expect(excerptOf(100, [5, 60], 10)).toEqual({ first: 3, last: 12 });
});

test('the excerpt stays within the file, and starts at the top if nothing is marked', () => {
  expect(excerptOf(100, [99], 10)).toEqual({ first: 91, last: 100 });
  expect(excerptOf(4, [3], 10)).toEqual({ first: 1, last: 4 });
  expect(excerptOf(100, [], 10)).toEqual({ first: 1, last: 10 });
});

test('the excerpt marks only code, with any line endings', () => {
  const lines = linesOf('import { save } from "x";\r\n  // save first\r/** save */\n  save();\n\n');
  expect(lines).toHaveLength(4);
  expect(linesWith(lines, ['save'])).toEqual([4]);
});

test('marks skip Python’s comments and imports, but not JavaScript’s private fields', () => {
  const lines = [
    'from raft_election import vote',
    '    # a vote',
    '"""One vote."""',
    'self.vote = None',
    '  #vote = null;',
  ];
  expect(linesWith(lines, ['vote'])).toEqual([4, 5]);
});

test('marks skip Go’s list of imports', () => {
  expect(linesWith(['import (', '\t"sync"', ')', '\tmu sync.Mutex'], ['sync'])).toEqual([4]);
});

test('the excerpt of a whole file reads none of its marks, which may be thousands', () => {
  const get = vi.fn(Reflect.get);
  expect(excerptOf(3, new Proxy<number[]>([1, 2, 3], { get }), 3)).toEqual({ first: 1, last: 3 });
  expect(get).not.toHaveBeenCalled();
});
