/** An election's leaders, in one sentence. */
import { capitalised } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import { purposeOf } from './messages.ts';

/** Beyond this many leaders, their count says more than their names. */
const namedMax = 3;

export function leadersInWords({ trace: { events }, names }: Scene): string {
  const leaders = events.flatMap(({ node, state }) =>
    state.state === 'Leader' && typeof state.currentTerm === 'number'
      ? [`${names.head(node).toLowerCase()} led term ${state.currentTerm}`]
      : [],
  );
  const distinct = [...new Set(leaders)];
  if (distinct.length > namedMax) return `A node became leader ${distinct.length} times.`;
  if (distinct.length > 0) return `${capitalised(distinct.join(', then '))}.`;
  const asked = events.some(({ sent = [] }) => sent.some((message) => purposeOf(message) === 'asks'));
  return asked ? 'Nodes asked for votes, but none became leader.' : 'No node asked for votes, so none became leader.';
}
