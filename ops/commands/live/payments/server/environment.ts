/** One request's `Environment`. It checks arguments and words its errors with the judge's own code. */
import { randomUUID } from 'node:crypto';
import { readCharge, Unreadable } from '#content/families/payments/world/arguments.ts';
import { hashOf } from '#content/families/payments/world/hash.ts';
import { errorOf } from '#content/families/payments/world/play/crossing.ts';
import { callsMax } from '#content/families/payments/world/play/environment.ts';
import type { RealStore } from '../stores/real-store.ts';
import type { Link } from './link.ts';

export function environmentFor(request: number, link: Link, store: RealStore): object {
  const { contract } = store;
  let calls = 0;

  function fitting<T>(read: T | Unreadable): T {
    if (read instanceof Unreadable) throw errorOf({ kind: 'misused', words: read.words }, contract);
    return read;
  }

  /** As in the judge, arguments go through JSON at once, and a handler may ignore a call that fails. */
  function offered(act: (args: unknown[]) => Promise<unknown>) {
    const call = async (args: unknown[]) => act(JSON.parse(JSON.stringify(args)) as unknown[]);
    return (...args: unknown[]): Promise<unknown> => {
      const promise = calls++ < callsMax ? call(args) : new Promise(() => {});
      promise.catch(() => {});
      return promise;
    };
  }

  const storeFunction = (name: string) =>
    offered(async (args) => {
      const call = fitting(contract.read(name, args));
      await link.ask(request, { name: 'store' });
      return fitting(await link.during(store.perform(call, link.now())));
    });

  const create = offered(async ([order]) => {
    const charged = (await link.ask(request, { name: 'create', order: fitting(readCharge(order)) })).charged!;
    if ('code' in charged) throw errorOf({ kind: 'failed', code: charged.code }, contract);
    return charged.charge;
  });

  const sleep = offered(async ([given]) => {
    await link.ask(request, { name: 'sleep', milliseconds: typeof given === 'number' ? given : 0 });
  });

  return {
    [contract.member]: Object.fromEntries(Object.keys(contract.functions).map((name) => [name, storeFunction(name)])),
    charges: { create },
    hash: hashOf,
    now: link.now,
    sleep,
    ...(contract.readable ? {} : { uuid: () => randomUUID() }),
  };
}
