/** The moves that every cluster allows, and what each does. Wins are stored in their names. */
import type { Group, Offer } from '#contract/game/steering.ts';
import type { Steps } from '#grader/check/steps.ts';
import type { Cluster } from './cluster.ts';
import type { Copy } from './history.ts';
import { inFlight, post } from './mail.ts';
import type { GameWords } from './words.ts';

export interface Move extends Offer {
  /** Adds at least one happening to the history. The list of moves tells the last. */
  make(): Steps<void>;
}

export type Row = Omit<Group['choices'][number], 'offers'> & { offers: Move[] };
export type MoveGroup = Omit<Group, 'choices'> & { choices: Row[] };

/** The key for a node: its id, unless some id has several digits. */
export const digitOf = (node: number, ids: readonly number[]): string =>
  `${ids.every((id) => id < 10) ? ids[node] : node}`;

const buttons = [
  { verb: 'deliver', label: 'Deliver', key: 'Enter' },
  { verb: 'drop', label: 'Drop', key: 'X' },
  { verb: 'duplicate', label: 'Duplicate', key: '+' },
] as const;

/** Each message in flight, with its moves. A message waits while its receiver is down. */
export function messageMoves<M, D, S>(
  cluster: Cluster<M, D, S>,
  words: GameWords<M, D, S>,
): { copy: Copy<M, D, S>; offers: Move[] }[] {
  const alike = new Map<string, number>();
  return inFlight(cluster.history).map((copy) => {
    const noun = words.inMove(copy.message);
    const nth = (alike.get(noun) ?? 0) + 1;
    alike.set(noun, nth);
    const offers = buttons
      .filter(({ verb }) => verb !== 'deliver' || cluster.world.slots[copy.message.to]!.up)
      .map(({ verb, label, key }) => ({
        move: `${verb} ${noun}${nth === 1 ? '' : ` #${nth}`}`,
        label,
        key,
        make: () => handle(cluster, verb, copy),
      }));
    return { copy, offers };
  });
}

function* handle<M, D, S>(
  cluster: Cluster<M, D, S>,
  verb: (typeof buttons)[number]['verb'],
  copy: Copy<M, D, S>,
): Steps<void> {
  const { history, world, move } = cluster;
  const { message } = copy;
  switch (verb) {
    case 'deliver':
      yield* cluster.take(world.deliver(message));
      copy.endedIn = history.happenings.at(-1)!;
      return;
    case 'drop':
      copy.endedIn = { kind: 'drop', move, message };
      history.happenings.push(copy.endedIn);
      return;
    case 'duplicate':
      history.happenings.push({ kind: 'copy', move, message });
      return post(history, [message], copy.sentIn);
  }
}

export function crashMoves<M, D, S>(cluster: Cluster<M, D, S>): MoveGroup {
  const { world, history } = cluster;
  const choices = world.slots.map(({ up, id }, node): Row => {
    const verb = up ? 'crash' : 'restart';
    const move: Move = {
      move: `${verb} ${node}`,
      label: `${up ? 'Crash' : 'Restart'} ${id}`,
      key: `Shift+${digitOf(node, history.ids)}`,
      make: () => cluster.take(world.strike(verb, node)),
    };
    return { lane: node, title: '', detail: '', offers: [move] };
  });
  return { title: 'Crashes', note: 'memory is lost, the disk stays', choices };
}
