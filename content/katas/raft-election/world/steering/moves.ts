/** The moves that a position allows, and what each does. */
import type { Steps } from '#grader/check/steps.ts';
import type { MessageType } from '../protocol.ts';
import type { Cluster } from './cluster.ts';
import { type Copy, isIdle, type NodeEvent } from '../history.ts';
import { inFlight, post } from './mail.ts';

export type Move = { name: string } & (
  | { verb: 'deliver' | 'drop' | 'duplicate'; copy: Copy }
  | { verb: 'fire' | 'crash' | 'restart'; node: number }
);

const nouns: Record<MessageType, string> = {
  RequestVote: 'request',
  RequestVoteReply: 'answer',
  AppendEntries: 'heartbeat',
  AppendEntriesReply: 'reply',
};

/**
 * A move names its message by type, link and term, as in `deliver request 0>1 t1`, so that it means the same in another
 * program. Wins are stored in these names.
 */
export function movesOf({ history, world, crash }: Cluster): Move[] {
  if (crash) return [];
  const alike = new Map<string, number>();
  const onMessages = inFlight(history).flatMap((copy) => {
    const { from, to, message } = copy.message;
    const noun = `${nouns[message.type]} ${from}>${to} t${message.term}`;
    const nth = (alike.get(noun) ?? 0) + 1;
    alike.set(noun, nth);
    return (['deliver', 'drop', 'duplicate'] as const)
      .filter((verb) => verb !== 'deliver' || world.slots[to]!.up)
      .map((verb) => ({ name: `${verb} ${noun}${nth === 1 ? '' : ` #${nth}`}`, verb, copy }));
  });
  const onNodes = world.slots.flatMap(({ up, index: node }) =>
    (['fire', up ? 'crash' : 'restart'] as const)
      .filter((verb) => verb !== 'fire' || world.hasTimer(node))
      .map((verb) => ({ name: `${verb} ${node}`, verb, node })),
  );
  return [...onMessages, ...onNodes];
}

/** Adds exactly one happening to the history. */
export function* make(cluster: Cluster, move: Move): Steps<void> {
  const { history, world } = cluster;
  cluster.move += 1;
  const enter = ([event]: NodeEvent[]): NodeEvent => {
    history.happenings.push(event!);
    post(history, event!.sent, event!);
    return event!;
  };
  switch (move.verb) {
    case 'deliver':
      move.copy.endedIn = enter(yield* cluster.eventsOf(world.deliver(move.copy.message)));
      return;
    case 'drop':
      move.copy.endedIn = { kind: 'drop', move: cluster.move, message: move.copy.message };
      history.happenings.push(move.copy.endedIn);
      return;
    case 'duplicate':
      history.happenings.push({ kind: 'copy', move: cluster.move, message: move.copy.message });
      return post(history, [move.copy.message], move.copy.sentIn);
    case 'fire':
      return void enter(yield* fire(cluster, move.node));
    case 'crash':
    case 'restart':
      return void enter(yield* cluster.eventsOf(world.strike(move.verb, move.node)));
  }
}

/** Enough for a node that polls its clock every tenth of a millisecond to reach its timeout. */
const idleTicksMax = 4_000;

/** Goes past timers that change nothing, so that a node with a ticker needs one move too. */
function* fire(cluster: Cluster, node: number): Steps<NodeEvent[]> {
  for (let ticks = 1; ; ticks++) {
    const events = yield* cluster.eventsOf(cluster.world.fire(node));
    if (!events.every(isIdle) || ticks === idleTicksMax || !cluster.world.hasTimer(node)) return events;
  }
}
