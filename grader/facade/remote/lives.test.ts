// @slow
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import type { Frame, Transport } from '#contract/judge/program-protocol.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import type { Tap } from '../testing/in-process-transport.ts';
import { complaintsIn, tappedJudge } from '../testing/tapped-judge.ts';
import { remoteFacade } from './remote-facade.ts';

/** Fails `delayMs` after the function has returned, or in the same event if that is 0. */
function failingAfter(name: string, delayMs: number): Tap {
  let invocation: unknown;
  let isDue = false;
  return {
    event([event, , number, invoked]) {
      if (event === 'invoke' && invoked === name) invocation = number;
      isDue = event === 'timer' && number === 999;
    },
    call(call) {
      if (call[0] === 'returned' && call[1] === invocation) {
        if (delayMs > 0) return [call, ['setTimer', 999, delayMs]];
        isDue = true;
      }
      return isDue && (call[0] === 'done' || call[0] === 'failed') ? [['failed', 'too late']] : [call];
    },
  };
}

describe.each([
  { kata: 'election-on-etcd', ending: 'Crashes', schedules: 20, last: 'stop' },
  { kata: 'payments-on-redis', ending: 'Handlers killed', schedules: 40, last: 'handlePayment' },
])('$kata', async ({ kata, ending, schedules, last }) => {
  const judge = await tappedJudge(kata);

  test(`the judge closes a channel for each of its “${ending}”, and sends nothing more on it`, async () => {
    const afterClosing: Frame[][] = [];
    const outcome = await judge(schedules, (counts) => {
      let late: Frame[] | undefined;
      return counts ? { event: (event) => late?.push(event), close: () => afterClosing.push((late = [])) } : {};
    });
    expect(afterClosing.length).toBeGreaterThan(0);
    expect(outcome).toMatchObject({ coverage: { [ending]: afterClosing.length } });
    expect(afterClosing.flat()).toEqual([]);
  });

  test.each([0, 1])(`a program fails the verdict if it fails %i ms after ${last} has returned`, async (delayMs) => {
    const outcome = await judge(3, () => failingAfter(last, delayMs));
    expect(complaintsIn(outcome).join()).toContain('too late');
  });
});

test('the facade forgets a released life’s handles and callbacks', async () => {
  const transport: Transport = {
    load: () => undefined,
    open: (call) => ({
      turn([event]) {
        if (event === 'invoke') call(['call', 1, null, 'watch', 7]);
        call(['done']);
      },
      close: () => undefined,
    }),
    restart: () => undefined,
    collapse: () => undefined,
    findSharing: () => undefined,
  };
  const lent: WeakRef<object>[] = [];
  const environment = {
    watch(listener: object) {
      const handle = { cancel: () => undefined };
      lent.push(new WeakRef(handle), new WeakRef(listener));
      return handle;
    },
  };
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  // Test files share a process, and the judge's realm refuses a context that has `gc`.
  setFlagsFromString('--no-expose-gc');
  async function kept(): Promise<number> {
    // A weak reference holds until the current job ends.
    await setImmediate();
    collectGarbage();
    return lent.filter((one) => one.deref()).length;
  }

  const program = remoteFacade({ Node: { methods: {} } }).programOf(transport, inProcessProgram(''), false);
  const Node = program.instantiate()['Node'] as new (environment: object) => object;
  const node = new Node(environment);
  expect(await kept()).toBe(2);
  program.release!(environment);
  expect(await kept()).toBe(0);
  // A suite keeps its crashed nodes.
  expect(node).toBeInstanceOf(Node);
});
