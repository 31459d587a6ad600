/** The tree of znodes, and the contract's calls on it. A write belongs to the transaction `state.zxid`. */
import type { Origin } from '#grader/sim/service/service.ts';
import { draw } from '#grader/sim/world/draw.ts';
import type { Stat } from '../api.d.ts';
import type { Call, Outcome, Server, Znode } from './calls.ts';
import { type Change, fire, withWatch } from './watches.ts';

export type Done = Change & { outcome: Outcome };
type CallTo<Name> = Call & { name: Name };

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

const find = ({ znodes }: Server, path: string): Znode | undefined => znodes.find((znode) => znode.path === path);
const childrenOf = ({ znodes }: Server, path: string): Znode[] => znodes.filter(({ parent }) => parent === path);

function statOf(state: Server, { path, czxid, session }: Znode): Stat {
  const numChildren = childrenOf(state, path).length;
  return { czxid, mzxid: czxid, version: 0, ephemeralOwner: session ?? '0', numChildren };
}

export function create(state: Server, call: CallTo<'create'>, { client }: Origin): Done {
  const parent = find(state, parentOf(call.path));
  if (!parent) return { state, outcome: { error: 'NO_NODE' } };
  const path = call.mode.endsWith('SEQUENTIAL') ? call.path + String(parent.counter).padStart(10, '0') : call.path;
  if (find(state, path)) return { state, outcome: { error: 'NODE_EXISTS' } };
  if (parent.session !== null) return { state, outcome: { error: 'NO_CHILDREN_FOR_EPHEMERALS' } };

  const { zxid } = state;
  const session = call.mode.startsWith('EPHEMERAL') ? call.session : null;
  const znodes = [
    ...state.znodes.map((one) => (one === parent ? { ...one, counter: one.counter + 1, pzxid: zxid } : one)),
    { path, parent: parent.path, data: call.data, maker: client, session, czxid: zxid, pzxid: zxid, counter: 0 },
  ];
  const created = fire({ state: { ...state, znodes } }, { type: 'NODE_CREATED', path });
  return { ...fire(created, { type: 'NODE_CHILDREN_CHANGED', path: parent.path }), outcome: { value: path } };
}

export function remove(state: Server, { path, version }: CallTo<'delete'>): Done {
  const znode = find(state, path);
  if (!znode) return { state, outcome: { error: 'NO_NODE' } };
  if (version !== -1 && version !== 0) return { state, outcome: { error: 'BAD_VERSION' } };
  // A real server's root always has a child, `/zookeeper`.
  if (path === '/' || childrenOf(state, path).length > 0) return { state, outcome: { error: 'NOT_EMPTY' } };
  return { ...without({ state }, znode), outcome: { value: undefined } };
}

export function without(change: Change, { path, parent }: Znode): Change {
  const { state } = change;
  const znodes = state.znodes
    .filter((one) => one.path !== path)
    .map((one) => (one.path === parent ? { ...one, pzxid: state.zxid } : one));
  const deleted = fire({ ...change, state: { ...state, znodes } }, { type: 'NODE_DELETED', path });
  return fire(deleted, { type: 'NODE_CHILDREN_CHANGED', path: parent! });
}

/** Keeps sequence numbers below 2³¹, where a real server's overflow. */
const rushChildrenMax = 1_200_000;

export function rush(state: Server, { path, writes }: CallTo<'rush'>): Done {
  const zxid = state.zxid + writes;
  const children = Math.min(Math.floor(writes / 2), rushChildrenMax);
  const znodes = state.znodes.map((one) =>
    one.path === path ? { ...one, counter: one.counter + children, pzxid: zxid } : one,
  );
  const changed = fire({ state: { ...state, zxid, znodes } }, { type: 'NODE_CHILDREN_CHANGED', path });
  return { ...changed, outcome: { value: undefined } };
}

/** Only `exists` can watch a znode that is missing. */
export function read(before: Server, call: CallTo<'exists' | 'getData' | 'getChildren'>, origin: Origin): Done {
  const { name, path, session } = call;
  const znode = find(before, path);
  if (!znode && name !== 'exists') return { state: before, outcome: { error: 'NO_NODE' } };
  const on = name === 'getChildren' ? 'children' : 'znode';
  const state = call.watch ? withWatch(before, { on, path, session, line: origin.line }) : before;
  if (!znode) return { state, outcome: { value: null } };
  if (name === 'getChildren') return { state, outcome: { value: shuffledNames(childrenOf(state, path), origin.draw) } };
  const stat = statOf(state, znode);
  return { state, outcome: { value: name === 'exists' ? stat : { data: znode.data, stat } } };
}

function shuffledNames(znodes: readonly Znode[], chance: number): string[] {
  const names: string[] = [];
  for (const [index, { path }] of znodes.entries()) {
    const place = Math.floor(draw(chance * 2 ** 32, 0, index) * (index + 1));
    names.splice(place, 0, path.slice(path.lastIndexOf('/') + 1));
  }
  return names;
}
