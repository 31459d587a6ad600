/** A cluster as the page draws it. */
import type { Flight, Group, Line, Offer, Position } from '#contract/game/steering.ts';
import type { Cluster } from './cluster.ts';
import type { History } from './history.ts';
import { messageMoves, type Move, type MoveGroup } from './moves.ts';
import { type GameWords, linkOf, markOf, toldOf } from './words.ts';

/** The part of a position that a kata fills in. */
export type Findings = Pick<Position, 'lanes' | 'logs' | 'breaches'>;

export function positionOf<M, D, S>(
  cluster: Cluster<M, D, S>,
  groups: readonly MoveGroup[],
  words: GameWords<M, D, S>,
): Omit<Position, keyof Findings> {
  const { history, crash } = cluster;
  const { ids, happenings } = history;
  const lastOfEachMove = happenings.filter(({ move }, mark) => move > 0 && move !== happenings[mark + 1]?.move);
  return {
    marks: happenings.map((one) => markOf(one, ids, words)),
    lines: linesOf(history, words),
    told: lastOfEachMove.map((one) => toldOf(one, ids, words)),
    flightsTitle: 'Messages in flight',
    flights: crash ? [] : flightsOf(cluster, words),
    groups: crash ? [] : groups.map(groupOf),
    ...(crash && { threw: { error: crash.message, line: crash.line, column: crash.column } }),
  };
}

const offerOf = ({ move, label, key }: Move): Offer => ({ move, label, key });

const groupOf = (group: MoveGroup): Group => ({
  ...group,
  choices: group.choices.map((row) => ({ ...row, offers: row.offers.map(offerOf) })),
});

function linesOf<M, D, S>({ happenings, copies }: History<M, D, S>, words: GameWords<M, D, S>): Line[] {
  const marks = new Map(happenings.map((one, mark) => [one, mark]));
  return copies.map(({ message: { to, message }, sentIn, endedIn }) => {
    const answer = words.answerIn(message);
    return { sentAt: marks.get(sentIn)!, to, endedAt: endedIn && marks.get(endedIn)!, ...(answer && { answer }) };
  });
}

function flightsOf<M, D, S>(cluster: Cluster<M, D, S>, words: GameWords<M, D, S>): Flight[] {
  const { ids, copies } = cluster.history;
  return messageMoves(cluster, words).map(({ copy, offers }) => {
    const { message: sent, letter } = copy;
    const waits = cluster.world.slots[sent.to]!.up ? '' : `; node ${ids[sent.to]} is down`;
    return {
      line: copies.indexOf(copy),
      letter,
      title: words.nameOf(sent),
      detail: `node ${linkOf(sent, ids)}, ${words.contentOf(sent.message)}${waits}`,
      offers: offers.map(offerOf),
    };
  });
}
