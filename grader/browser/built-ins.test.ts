import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { alignBuiltIns, builtInsOf } from './built-ins.ts';

test('a run in the browser removes built-ins that the judge lacks, and lists those missing in the browser', () => {
  const globalAfter = (code: string) => runInNewContext(`${code}; globalThis`) as typeof globalThis;
  const browser = globalAfter('Map.prototype.newer = () => {}; delete Set.prototype.union');
  expect(alignBuiltIns(browser, builtInsOf(globalAfter('')))).toEqual(['union']);
  expect('newer' in browser.Map.prototype).toBe(false);
});
