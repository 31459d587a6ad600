/** What an execution of kata 2 came to, in one sentence. */
import type { Trace } from '../../../../contract/trace.ts';
import { namesOf } from '../names.ts';
import { capitalised } from '../reading.ts';
import { jobOf } from './messages.ts';

/** A longer list says less than its length. */
const namedMax = 3;

export function leadersInWords(trace: Trace): string {
  const { events } = trace;
  const names = namesOf(trace);
  const leaders = events.flatMap(({ node, state }) =>
    state.state === 'Leader' && typeof state.currentTerm === 'number'
      ? [`${names.head(node).toLowerCase()} led term ${state.currentTerm}`]
      : [],
  );
  const distinct = [...new Set(leaders)];
  if (distinct.length > namedMax) return `A node became leader ${distinct.length} times.`;
  if (distinct.length > 0) return `${capitalised(distinct.join(', then '))}.`;
  const asked = events.some(({ sent = [] }) => sent.some((message) => jobOf(message) === 'asks'));
  return asked ? 'Nodes asked for votes, but none became leader.' : 'No node asked for votes, so none became leader.';
}
