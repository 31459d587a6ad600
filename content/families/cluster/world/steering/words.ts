/** A happening in words: beside its mark, and in the list of moves. */
import type { Line, Mark, Stroke } from '#contract/game/steering.ts';
import type { Flight } from '#grader/sim/world/schedule.ts';
import type { Happening, NodeEvent } from './history.ts';

export type Ids = readonly number[];
export type Label = Pick<Mark, 'title' | 'detail'>;

/** What only a kata can say. */
export interface GameWords<M, D, S> {
  /** "request 0>1 t1". It goes by link and content, so that a move means the same in another program. */
  inMove(sent: Flight<M, D>): string;
  /** "Vote request". */
  nameOf(sent: Flight<M, D>): string;
  /** "term 1". */
  contentOf(message: M): string;
  answerIn(message: M): Line['answer'];
  strokeOf(state: S): Stroke;
  /** For an event in which the node's code ran to its end. */
  labelOf(event: NodeEvent<M, D, S>, ids: Ids): Label;
  /** One of the kata's own moves, given its last event: "Fire node 0’s timer". */
  orderOf(event: NodeEvent<M, D, S>, id: number): string;
}

export const linkOf = ({ from, to }: Flight<unknown, unknown>, ids: Ids): string => `${ids[from]} → ${ids[to]}`;

const named = <M, D, S>(sent: Flight<M, D>, ids: Ids, words: GameWords<M, D, S>): string =>
  `${words.nameOf(sent).toLowerCase()} ${linkOf(sent, ids)}`;

export function markOf<M, D, S>(happening: Happening<M, D, S>, ids: Ids, words: GameWords<M, D, S>): Mark {
  const { move } = happening;
  if ('message' in happening) {
    if (happening.kind === 'drop') return { move, lane: null, sign: 'drop', title: move === 0 ? 'lost' : 'dropped' };
    return { move, lane: null, sign: 'copy', title: 'duplicated', detail: named(happening.message, ids, words) };
  }
  const { kind, node, after } = happening;
  const sign = kind === 'crash' || kind === 'restart' ? kind : 'event';
  return { move, lane: node, sign, ...labelOf(happening, ids, words), stroke: words.strokeOf(after) };
}

export function toldOf<M, D, S>(happening: Happening<M, D, S>, ids: Ids, words: GameWords<M, D, S>): string {
  if ('message' in happening)
    return `${happening.kind === 'copy' ? 'Duplicate' : 'Drop'} ${named(happening.message, ids, words)}`;
  const { kind, node, received } = happening;
  const { title, detail } = labelOf(happening, ids, words);
  if (received) return `Deliver ${named(received, ids, words)}: ${title}${detail ? `; ${detail}` : ''}`;
  if (kind === 'crash') return `Crash node ${ids[node]}`;
  const order = kind === 'restart' ? `Restart node ${ids[node]}` : words.orderOf(happening, ids[node]!);
  return `${order}: ${detail ?? title}`;
}

function labelOf<M, D, S>(event: NodeEvent<M, D, S>, ids: Ids, words: GameWords<M, D, S>): Label {
  const { kind, cut } = event;
  if (cut) return { title: cut === 'threw' ? 'fails' : 'saves half a change' };
  if (kind === 'crash') return { title: 'crashes', detail: 'memory lost' };
  if (kind === 'pause' || kind === 'resume') return { title: `${kind}s` };
  return words.labelOf(event, ids);
}
