/** The server's watches. Each fires once, and belongs to a line: a client that reconnects must set its own again. */
import type { ServiceStep } from '#grader/sim/service/service.ts';
import type { WatchedEvent } from '../api.d.ts';
import type { Server, Watch, WatchLists } from './calls.ts';

export type Change = ServiceStep<Server, WatchedEvent>;

export function withWatch(state: Server, watch: Watch): Server {
  const isSet = state.watches.some(
    ({ on, path, line }) => on === watch.on && path === watch.path && line === watch.line,
  );
  return isSet ? state : { ...state, watches: [...state.watches, watch] };
}

export const withoutWatches = (state: Server, isGone: (watch: Watch) => boolean): Server =>
  state.watches.some(isGone) ? { ...state, watches: state.watches.filter((watch) => !isGone(watch)) } : state;

/** A deletion fires both kinds of watch on its znode, but a line hears of it once. */
export function fire({ state, notices = [] }: Change, notice: WatchedEvent): Change {
  const { type, path } = notice;
  const fires = (watch: Watch): boolean =>
    watch.path === path &&
    (type === 'NODE_DELETED' || (watch.on === 'children') === (type === 'NODE_CHILDREN_CHANGED'));
  const lines = new Set(state.watches.filter(fires).map(({ line }) => line));
  return {
    state: withoutWatches(state, fires),
    notices: [...notices, ...[...lines].map((line) => ({ line, notice }))],
  };
}

/**
 * Sets a client's watches again, or fires those whose znode is not as the client last saw it. The server keeps no
 * history, so a znode that came and went meanwhile fires nothing.
 */
export function setAgain(before: Server, lists: WatchLists, seenZxid: number, session: string, line: number): Change {
  let state = before;
  const notices: { line: number; notice: WatchedEvent }[] = [];
  for (const list of ['data', 'missing', 'children'] as const)
    for (const path of lists[list]) {
      const znode = state.znodes.find((one) => one.path === path);
      const tell = (type: WatchedEvent['type']) => notices.push({ line, notice: { type, path } });
      if (list !== 'missing' && !znode) tell('NODE_DELETED');
      else if (list === 'missing' && znode) tell('NODE_CREATED');
      else if (list === 'data' && znode!.czxid > seenZxid) tell('NODE_DATA_CHANGED');
      else if (list === 'children' && znode!.pzxid > seenZxid) tell('NODE_CHILDREN_CHANGED');
      else state = withWatch(state, { on: list === 'children' ? 'children' : 'znode', path, session, line });
    }
  return { state, notices };
}
