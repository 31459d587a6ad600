/** The diagram's mark and the word for an event's relation to the one under the pointer. */
import type { Relation } from '../story/happened-before.ts';

function RelationSign({ relation }: { relation: Relation }) {
  return (
    <svg className="st inline-block flex-none" width="12" height="12" viewBox="0 0 12 12" aria-hidden="true">
      <circle className={`event event-${relation}`} cx="6" cy="6" r="4" />
      {relation === 'self' && <circle className="here" cx="6" cy="6" r="5" />}
    </svg>
  );
}

export function RelationKey({ relation, words }: { relation: Relation; words: string }) {
  return (
    <span className="inline-flex items-center gap-1.5">
      <RelationSign relation={relation} />
      {words}
    </span>
  );
}
