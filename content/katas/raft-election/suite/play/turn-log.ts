/** What a turn adds to the session's trace hash and coverage. */
import { faults } from '#contract/verdict/faults.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Role } from '../../world/turn.ts';
import type { Turn } from '../books/book-entries.ts';

/** Counts the turn as an event and folds it into the trace hash. */
export function logTurn(log: Log, { at, node, kind, received, term, vote, role, sent }: Turn): void {
  const atMicroseconds = Math.round(at * 1000);
  log.event(
    atMicroseconds,
    node.index,
    codeOfKind(kind),
    received?.id ?? -1,
    term,
    vote,
    codeOfRole(role),
    sent.length,
  );
}

/** Adds the turn to the coverage that a verdict shows. */
export function countTurn(log: Log, turn: Turn): void {
  if (turn.election) log.reached('Elections');
  if (turn.wins) log.reached('Leaders');
  if (turn.kind === 'crash') log.reached('Crashes');
  if (turn.kind === 'restart') log.reached('Restarts');
  if (turn.kind === 'pause') log.reached('Pauses');
}

/** A fault's code follows from its position in the table, so reordering the table changes every trace hash. */
const faultKinds = Object.keys(faults);

/** A switch, because V8 cannot cache a table lookup whose key keeps changing. */
function codeOfKind(kind: Turn['kind']): number {
  switch (kind) {
    case 'start':
      return 1;
    case 'receive':
      return 2;
    case 'timer':
      return 3;
    default:
      return 4 + faultKinds.indexOf(kind);
  }
}

function codeOfRole(role: Role): number {
  switch (role) {
    case 'Follower':
      return 1;
    case 'Candidate':
      return 2;
    case 'Leader':
      return 3;
  }
}
