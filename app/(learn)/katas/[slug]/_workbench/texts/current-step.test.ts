import { expect, test } from 'vitest';
import { currentStepOf } from './current-step.ts';

const own = { attempt: 'ours', language: 'python' } as const;
const failed = (passed: number) => ({ ...own, outcome: 'failed' as const, steps: { passed, of: 6 } });
const stepAfter = (...rows: Parameters<typeof currentStepOf>[0]) => currentStepOf(rows, 'ours', 'python', 6);

test('the task follows the newest verdict that ran the steps', () => {
  expect(stepAfter()).toBe(0);
  expect(stepAfter(failed(2), failed(4))).toBe(2);
  expect(stepAfter({ ...own, outcome: null }, { ...own, outcome: 'rejected' }, failed(4))).toBe(4);
  expect(stepAfter({ ...own, outcome: 'passed' }, failed(4))).toBe(6);
});

test('another attempt or language starts at the first step', () => {
  expect(stepAfter({ ...failed(3), attempt: 'earlier' }, { ...failed(3), language: 'go' })).toBe(0);
});
