/** Everything that a page shows of a game. */
import type { Breach, Lane, Mark, Offer, Position } from '#contract/game/steering.ts';
import { letter } from '../schedule.ts';
import { callMoves } from './call-moves.ts';
import { purposeOf } from './call-words.ts';
import { failedChecks } from '../checks/checks.ts';
import { Drawing } from './drawing.ts';
import { evidenceOf } from '../checks/evidence.ts';
import { groupMoves } from './group-moves.ts';
import type { PaymentsGame, Move } from './game.ts';
import { lanesOf } from './lanes.ts';

export function positionOf(game: PaymentsGame): Position {
  const drawing = new Drawing(game);
  const { marks, lines } = drawing;
  const lanes = lanesOf(game);
  const byMove = Map.groupBy(marks, ({ move }) => move);
  return {
    lanes,
    marks,
    lines,
    told: game.made.map(({ told }, index) => told + consequences(byMove.get(index + 1)!, lanes)),
    flightsTitle: 'Calls in flight',
    flights: callMoves(game).map(({ call, letter, offers }) => ({
      title: `${call.verb === 'charge' ? 'charges' : game.context.store.member}.${call.name}`,
      detail: purposeOf(call),
      offers: offers.map(offerOf),
      line: drawing.lineFor(call, null),
      letter,
    })),
    groups: groupMoves(game).map((group) => ({
      ...group,
      choices: group.choices.map((choice) => ({ ...choice, offers: choice.offers.map(offerOf) })),
    })),
    breaches: breachesOf(game, drawing),
  };
}

const offerOf = ({ move, label, key }: Move): Offer => ({ move, label, ...(key && { key }) });

/** ": Store saves A’s claim, A asks for a charge". It leaves out what the move's own words say. */
function consequences(marks: readonly Mark[], lanes: readonly Lane[]): string {
  const clauses = marks.flatMap(({ lane, sign, title, detail }) => {
    if (lane === null || sign === 'crash' || title === 'fails') return [];
    return lane < lanes.length - 2 ? `${letter(lane)} ${detail ?? title}` : `${lanes[lane]!.name} ${title}`;
  });
  return clauses.length === 0 ? '' : `: ${clauses.join(', ')}`;
}

function breachesOf({ context, servers }: PaymentsGame, { markOf }: Drawing): Breach[] {
  // A run forgets its answer if its server is killed afterwards, but its invocation does not.
  const evidence = evidenceOf(context.books.history, ({ index }) => servers.invocations[index]!.said);
  const breaches = failedChecks(evidence).map(({ found: { message, causes }, ...check }) => ({
    ...check,
    sentence: message,
    marks: [...new Set(causes.toSorted((a, b) => a - b).map((event) => markOf[event]!))],
  }));
  return breaches.sort((a, b) => a.marks.at(-1)! - b.marks.at(-1)!);
}
