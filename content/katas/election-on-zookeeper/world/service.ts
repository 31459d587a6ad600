/**
 * One ZooKeeper server, as a pure service. service.test.ts holds it to what a real one answered. It leaves out what the
 * contract does: further servers, ACLs, `setData`, `multi`, and watches that last.
 */
import { minuteMs } from '#contract/time-units.ts';
import { type Origin, outsider, type ServiceOf } from '#grader/sim/service/service.ts';
import type { Call, Server, Session, Znode, ZooKeeperTypes } from './calls.ts';
import { create, type Done, parentOf, read, remove, rush, without } from './tree.ts';
import { type Change, setAgain, withoutWatches } from './watches.ts';

// The recorded server grants timeouts in this range.
const timeoutMsMin = 400;
const timeoutMsMax = minuteMs;
const lateMsMax = 1_000;

const done = { value: undefined };

/** A persistent znode that was there from the start. */
export const givenZnode = (path: string, counter = 0): Znode => ({
  path,
  parent: path === '/' ? null : parentOf(path),
  data: '',
  maker: outsider,
  session: null,
  czxid: 0,
  pzxid: 0,
  counter,
});

export const emptyServer: Server = { zxid: 0, sessions: [], znodes: [givenZnode('/')], watches: [] };

export const service: ServiceOf<ZooKeeperTypes> = {
  apply(before, call, origin) {
    const { state, notices = [], outcome } = carryOut(before, call, origin);
    const { zxid } = state;
    const answer = 'error' in outcome ? { error: outcome.error, zxid } : { value: outcome.value, zxid };
    return { state, notices, answer };
  },
  expiresAt({ sessions }) {
    let first = Infinity;
    for (const { endsAt } of sessions) first = Math.min(first, endsAt);
    return first;
  },
  expire: (state, now) => state.sessions.filter(({ endsAt }) => endsAt <= now).reduce<Change>(end, { state }),
  hangUp: (state, line) => withoutWatches(state, (watch) => watch.line === line),
};

function carryOut(before: Server, call: Call, origin: Origin): Done {
  if (call.name === 'connect' && call.session === null) return open(before, call.timeoutMs, origin);
  const index = before.sessions.findIndex(({ id }) => id === call.session);
  const session = before.sessions[index];
  if (!session) return { state: before, outcome: { error: 'SESSION_EXPIRED' } };
  const sessions = before.sessions.with(index, heard(session.id, session.owner, session.ms, origin));
  const state = { zxid: before.zxid, sessions, znodes: before.znodes, watches: before.watches };

  switch (call.name) {
    case 'ping':
      return { state, outcome: done };
    case 'connect':
      return { state: withoutWatches(state, (watch) => watch.session === session.id), outcome: granted(session) };
    case 'setWatches':
      return { ...setAgain(state, call, call.seenZxid, session.id, origin.line), outcome: done };
    case 'create':
      return create(inTransaction(state), call, origin);
    case 'delete':
      return remove(inTransaction(state), call);
    case 'rush':
      return rush(state, call);
    case 'close':
      return { ...end({ state }, session), outcome: done };
    case 'exists':
    case 'getData':
    case 'getChildren':
      return read(state, call, origin);
  }
}

/** A write takes a zxid even if it fails, and so do the start and the end of a session. */
const inTransaction = (state: Server): Server => ({ ...state, zxid: state.zxid + 1 });

const granted = ({ id, ms }: Session) => ({ value: { session: id, timeoutMs: ms } });

function heard(id: string, owner: number, ms: number, { now, draw }: Origin): Session {
  return { id, owner, renewedAt: now, ms, endsAt: now + ms + Math.floor(draw * (lateMsMax + 1)) };
}

function open(before: Server, askedMs: number, origin: Origin): Done {
  const state = inTransaction(before);
  // The draw puts ids in no order, and the zxid keeps them apart.
  const id = `0x${((Math.floor(origin.draw * 2 ** 28) + 2 ** 28) * 2 ** 20 + (state.zxid % 2 ** 20)).toString(16)}`;
  const session = heard(id, origin.client, Math.min(Math.max(askedMs, timeoutMsMin), timeoutMsMax), origin);
  return { state: { ...state, sessions: [...state.sessions, session] }, outcome: granted(session) };
}

/** All its znodes go in one transaction, and it hears of none of them. */
function end(change: Change, { id }: Session): Change {
  const rest = withoutWatches(inTransaction(change.state), ({ session }) => session === id);
  const state = { ...rest, sessions: rest.sessions.filter((one) => one.id !== id) };
  return state.znodes.filter(({ session }) => session === id).reduce(without, { ...change, state });
}
