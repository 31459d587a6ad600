/** `Environment.connect`, and the object that it gives the program. */
import { described } from '#grader/sim/described.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import type { Request } from '#grader/sim/service/history.ts';
import type { State } from '../api.d.ts';
import { type Asked, readCreate, readDelete, readLook, sizes } from './arguments.ts';
import type { Value } from './calls.ts';
import { Client } from './client.ts';
import type { Host } from './connection.ts';

/** Its client exists once the world has taken up the call to `connect`, and so before it takes up any other. */
interface Handle {
  client?: Client;
}

export function connectOn(host: Host): (listener: unknown) => object {
  const { process } = host;
  let open: Handle[] = [];

  const admit = (handle: Handle, listener: unknown): ((state: State) => void) => {
    if (typeof listener !== 'function') throw new Misuse(`connect needs a listener, not ${described(listener)}.`);
    open = [...open.filter(({ client }) => !client?.isOver), handle];
    if (open.length > sizes.openSessionsMax)
      throw new Misuse(
        `connect was called with ${sizes.openSessionsMax} sessions still open. A client reconnects by itself, so keep it, or close it before you connect again.`,
      );
    return listener as (state: State) => void;
  };

  return (listener) => {
    const handle: Handle = {};
    const request: Request = { kind: 'request', name: 'connect' };
    process.ask(
      () => admit(handle, listener),
      (admitted) => (handle.client = new Client(host, admitted, request)),
      () => request,
    );
    const call = (name: string, read: () => Asked) =>
      process.request<Asked, Value>(name, read, (asked, to) => handle.client?.call(asked, to));
    const look = (name: 'exists' | 'getData' | 'getChildren') => (path: unknown, watcher: unknown) =>
      call(name, () => readLook(name, path, watcher));
    const session = Object.freeze({
      get sessionId() {
        return handle.client?.sessionId ?? null;
      },
      create: (path: unknown, data: unknown, mode: unknown) => call('create', () => readCreate(path, data, mode)),
      exists: look('exists'),
      getData: look('getData'),
      getChildren: look('getChildren'),
      delete: (path: unknown, version: unknown) => call('delete', () => readDelete(path, version)),
      close: () => call('close', () => ({ operation: { name: 'close' } })),
    });
    process.inspector?.handed(session);
    return session;
  };
}
