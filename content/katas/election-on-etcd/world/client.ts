/**
 * The contract's `Etcd`: the client library in one process. Each call and each watch has a line of its own, so calls
 * may overtake one another, and nothing orders a watch's events with their answers.
 */
import { limits } from '#content/families/election/world/limits.ts';
import type { JudgePromise } from '#contract/judge/judge-session.ts';
import type { Request } from '#grader/sim/service/history.ts';
import type { Line } from '#grader/sim/service/network.ts';
import { copyOf, type Process } from '#grader/sim/service/process.ts';
import type { World } from '#grader/sim/service/world.ts';
import type { Etcd, WatchResponse } from '../api.d.ts';
import { readers } from './arguments.ts';
import type { Call, EtcdTypes } from './calls.ts';

/** The longest that a broken watch goes unnoticed. */
const watchTimeoutMs = 3_000;

const nothing = (): undefined => undefined;

export function clientOf(world: World<EtcdTypes>, process: Process<EtcdTypes>): Record<keyof Etcd, unknown> {
  const send = (name: Call['name'], read: () => Call): JudgePromise<unknown> =>
    process.request(name, read, (call, { request, resolve, reject }) => {
      const broken = (): void => reject('UNAVAILABLE', `etcd did not answer ${name}, which may have taken effect`);
      const line = world.open(process, { broken, timeoutMs: limits.callMsMax });
      line.call({
        name,
        call,
        request,
        answered(answer) {
          line.close();
          if ('error' in answer) reject(answer.error, `the lease given to ${name} has ended, or never existed`);
          else resolve(name === 'leaseRevoke' ? undefined : answer);
        },
      });
    });

  function watch(key: unknown, options: unknown, listener: unknown): { cancel(): void } {
    const request: Request = { kind: 'request', name: 'watch' };
    let line: Line<EtcdTypes> | undefined;
    const hear = (response: WatchResponse): void => {
      if (response.canceled) line!.close();
      const what = response.canceled ? response.code : response.events.at(-1)!.type;
      process.inspector?.runs(listener);
      process.tell(() => (listener as (response: WatchResponse) => void)(copyOf(response)), what);
    };
    process.ask(
      () => readers.watch(key, options, listener),
      (call) => {
        const broken = (): void => hear({ canceled: true, code: 'UNAVAILABLE' });
        line = world.open(process, { hear, broken, timeoutMs: watchTimeoutMs });
        line.call({ name: 'watch', call, request, answered: nothing });
      },
      () => request,
    );
    // The line closes before the process hears anything else.
    const watcher = { cancel: () => process.ask(nothing, () => line?.close()) };
    process.inspector?.handed(watcher);
    return watcher;
  }

  return Object.freeze({
    leaseGrant: (TTL: unknown) => send('leaseGrant', () => readers.leaseGrant(TTL)),
    leaseKeepAlive: (id: unknown) => send('leaseKeepAlive', () => readers.leaseKeepAlive(id)),
    leaseRevoke: (id: unknown) => send('leaseRevoke', () => readers.leaseRevoke(id)),
    get: (key: unknown, options: unknown) => send('get', () => readers.get(key, options)),
    put: (key: unknown, value: unknown, options: unknown) => send('put', () => readers.put(key, value, options)),
    delete: (key: unknown) => send('delete', () => readers.delete(key)),
    txn: (request: unknown) => send('txn', () => readers.txn(request)),
    watch,
  });
}
