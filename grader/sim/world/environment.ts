/**
 * A node's interface to the world. It is frozen, and answers only while one of that node's handlers runs. Its arguments
 * are hostile: the protocol reads each once into the judge's own object, and passes on fresh copies.
 *
 * Schedules are short and many, so each place in a cluster reuses its environments. They are frozen, so they carry
 * nothing from one node or schedule to the next.
 */
import type { ProgramRealm } from '#contract/judge/judge-session.ts';
import { described } from '../described.ts';
import type { Inspector } from '../inspector.ts';
import { Misuse } from '../misuse.ts';
import { timeShown } from './clock.ts';
import { draw } from './draw.ts';
import { droppedMember } from './dropped.ts';
import type { Guard } from './guard.ts';
import type { Protocol, Referee, WorldSchedule } from './schedule.ts';
import type { Slot, Timer } from './slot.ts';

/** The first of the nodes' places in `draw`. Links have the places below it. */
const nodePlace = 1 << 16;
const commonPlace = 1 << 17;

/** What environments ask of the world. */
export interface Host<M, D> {
  readonly now: number;
  readonly guard: Guard;
  readonly protocol: Protocol<M, D>;
  readonly realm: ProgramRealm & { inspector?: Inspector | null };
  readonly schedule: WorldSchedule<D>;
  send(slot: Slot<M, D>, to: number, message: M): void;
  setTimer(slot: Slot<M, D>, milliseconds: number, callback: () => unknown): number;
  clearTimer(timer: Timer): void;
  save(slot: Slot<M, D>, state: D): void;
}

/**
 * Makes the environments for one place in a cluster. Their functions are shared, and their id, peers and groups come
 * from the schedule.
 */
export type EnvironmentMaker = (cluster: Cluster) => object;

type Cluster = Pick<WorldSchedule<unknown>, 'ids' | 'groups'>;

/** Creates and freezes a slot's functions once, in the host's current realm. */
export function environmentsOf<M, D>(host: Host<M, D>, slot: Slot<M, D>): EnvironmentMaker {
  const calls = callsOf(host, slot);
  /** Cached by cluster size, for the usual case in which ids equal indexes and there are no groups. */
  const usual: (object | undefined)[] = [];
  return (cluster) => {
    const { ids, groups } = cluster;
    if (groups || ids.some((id, index) => id !== index)) return made(host.realm, calls, cluster, slot.index);
    return (usual[ids.length] ??= made(host.realm, calls, cluster, slot.index));
  };
}

function made({ handOver }: ProgramRealm, calls: object, { ids, groups }: Cluster, index: number): object {
  const place = handOver({ id: ids[index], peers: ids.filter((_, other) => other !== index) });
  Object.freeze(place.peers);
  if (groups) {
    // Handing over need not copy, and the schedule's own lists must stay out of the program's reach.
    const own = handOver(Object.fromEntries(Object.entries(groups).map(([name, members]) => [name, [...members]])));
    for (const members of Object.values(own)) Object.freeze(members);
    Object.assign(place, { groups: Object.freeze(own) });
  }
  return Object.freeze(Object.assign(place, calls));
}

function callsOf<M, D>(host: Host<M, D>, slot: Slot<M, D>): object {
  const { guard, protocol } = host;
  const { index } = slot;
  const { referee } = protocol;

  /** Handles an argument that could not be read. */
  const unread = (thrown: unknown): never => {
    if (thrown instanceof Misuse) guard.refuse(thrown.message);
    guard.inside = false;
    throw thrown;
  };
  /** A referee's kata carries any members. */
  const noteDropped = <T>(what: string, raw: unknown, read: T, copy: (value: T) => T): void => {
    const { inspector } = host.realm;
    const dropped = inspector && !referee ? droppedMember(what, raw, copy(read)) : undefined;
    if (dropped !== undefined) inspector!.changed(dropped);
  };
  const send = (to: unknown, raw: unknown): void => {
    guard.enter(index, 'send');
    const target = indexOf(host.schedule.ids, to);
    if (target === -1 || (target === index && !referee))
      guard.refuse(noPeerMessage(to, target === index, host.schedule.ids, index));
    let message: M;
    try {
      message = protocol.readMessage(raw);
      noteDropped('The message', raw, message, protocol.copyMessage);
    } catch (thrown) {
      return unread(thrown);
    }
    referee?.before('send');
    host.send(slot, target, message);
    host.realm.inspector?.called();
    guard.inside = false;
  };
  const setTimer = (milliseconds: unknown, callback: unknown): number => {
    guard.enter(index, 'setTimer');
    if (typeof milliseconds !== 'number' || !(milliseconds >= 0) || milliseconds === Infinity)
      guard.refuse(noDelayMessage(milliseconds, callback));
    if (typeof callback !== 'function')
      guard.refuse(
        `setTimer was called with ${described(callback)} as its callback: pass the delay in milliseconds, then a function.`,
      );
    const timer = host.setTimer(slot, milliseconds as number, callback as () => unknown);
    host.realm.inspector?.called();
    guard.inside = false;
    return timer;
  };
  const clearTimer = (timer: unknown): void => {
    guard.enter(index, 'clearTimer');
    const found = typeof timer === 'number' ? slot.timers[timer - 1] : undefined;
    if (found?.live) host.clearTimer(found);
    host.realm.inspector?.called();
    guard.inside = false;
  };
  const random = (): number => {
    guard.enter(index, 'random');
    const nth = slot.draws++;
    const { seed, commonDraws, drawsOf } = host.schedule;
    const common = nth < commonDraws;
    const value = draw(seed, common ? commonPlace : nodePlace + (drawsOf?.[index] ?? index), nth);
    guard.inside = false;
    return value;
  };
  const now = (): number => {
    guard.enter(index, 'now');
    guard.inside = false;
    return timeShown(slot, host.now);
  };
  const stored = (): D | null => (slot.disk === null ? null : protocol.copyDisk(slot.disk));
  const load = (): D | null => {
    if (protocol.loadsAnyTime) return stored();
    guard.enter(index, 'disk.load');
    const state = stored();
    guard.inside = false;
    return state;
  };
  const save = (raw: unknown): void => {
    guard.enter(index, 'disk.save');
    let state: D;
    try {
      state = protocol.readDisk(raw);
      noteDropped('The saved state', raw, state, protocol.copyDisk);
    } catch (thrown) {
      return unread(thrown);
    }
    referee?.before('save');
    host.save(slot, state);
    host.realm.inspector?.called();
    guard.inside = false;
  };
  const calls: { disk?: object } = host.realm.handOver({
    send,
    ...(referee && refereedCalls(referee, host, index)),
    ...(!protocol.passive && { setTimer, clearTimer, random, now }),
    ...(referee?.hasDisk !== false && { disk: { load, save } }),
  });
  for (const part of [...Object.values(calls), ...Object.values(calls.disk ?? {})]) Object.freeze(part);
  return calls;
}

/** Any error but a `Misuse` may have left a call half done, so the guard then finds it interrupted. */
function refereedCalls<M, D>({ calls }: Referee<M, D>, host: Host<M, D>, index: number): object {
  const { guard } = host;
  const guarded = Object.entries(calls).map(([name, call]) => [
    name,
    (first: unknown, second: unknown, third: unknown, fourth: unknown): void => {
      guard.enter(index, name);
      try {
        call([first, second, third, fourth]);
      } catch (thrown) {
        if (thrown instanceof Misuse) guard.refuse(thrown.message);
        throw thrown;
      }
      host.realm.inspector?.called();
      guard.inside = false;
    },
  ]);
  return Object.fromEntries(guarded) as object;
}

function noPeerMessage(to: unknown, itself: boolean, ids: readonly number[], index: number): string {
  const peers = ids.filter((_, other) => other !== index).sort((a, b) => a - b);
  const known = peers.length === 0 ? 'This node has no peers' : `Its peers are ${peers.join(', ')}`;
  return itself
    ? `send was called with ${described(to)} as the receiver, which is the node’s own id: a node can only send to its peers. ${known}.`
    : `send was called with ${described(to)} as the receiver, which is not a peer. ${known}.`;
}

const noDelayMessage = (milliseconds: unknown, callback: unknown): string =>
  typeof milliseconds === 'function' && typeof callback === 'number'
    ? 'setTimer was called with a function first: pass the delay in milliseconds, then the callback.'
    : `setTimer was called with ${described(milliseconds)} as its delay: pass a non-negative number of milliseconds.`;

/** The index of an id, or -1 for any other value. */
function indexOf(ids: readonly number[], id: unknown): number {
  for (let index = 0; index < ids.length; index++) if (ids[index] === id) return index;
  return -1;
}
