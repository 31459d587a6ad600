import { expect, onTestFinished, test, vi } from 'vitest';
import { waiting } from '../sandbox/realm-protocol.ts';

test('in Firefox, a step waits for its microtasks without rejecting a promise', async () => {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('self', new EventTarget());
  vi.stubGlobal('InternalError', Error);
  const { inSteps } = await import('./stepping.ts');
  const reject = vi.spyOn(Promise, 'reject');
  onTestFinished(() => reject.mockRestore());
  let microtasks = 0;
  const work = (): void => void (++microtasks < 100 && queueMicrotask(work));
  const ask = inSteps(() => {
    if (microtasks > 0) return JSON.stringify({ microtasks });
    work();
    return waiting;
  });
  expect(await ask({ kind: 'conclude' })).toEqual({ microtasks: 100 });
  expect(reject).not.toHaveBeenCalled();
});
