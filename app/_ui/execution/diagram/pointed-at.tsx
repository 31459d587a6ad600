/**
 * A caption for the event under the pointer, and how the others relate to it. It lies over the content after the
 * diagram, so that nothing moves and no room stays empty.
 */
import { wordsOf } from '#content/find-words.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { describeEvent, outcomeOf, spokenEvent } from '../story/describe.ts';
import type { Relation } from '../story/happened-before.ts';
import { momentOf } from '../story/names.ts';
import { RelationKey } from './relation-sign.tsx';

interface PointedAtProps {
  trace: Trace;
  pointed: number;
  relations: readonly (Relation | null)[];
}

export function PointedAt({ trace, pointed, relations }: PointedAtProps) {
  if (trace.events[pointed] === undefined) return null;
  return (
    <div className="relative" aria-hidden="true">
      <div className="st-caption">
        {wordsOf(trace).diagram.hasLongOutcomes ? (
          <>
            <p className="truncate text-ink">{`${describeEvent(trace, pointed)}, ${momentOf(trace, pointed)}`}</p>
            <p className="truncate">{outcomeOf(trace, pointed)}</p>
          </>
        ) : (
          <p className="truncate text-ink">{spokenEvent(trace, pointed)}</p>
        )}
        {trace.events.length > 1 && <RelationCounts relations={relations} />}
      </div>
    </div>
  );
}

/**
 * Counts the events before, after and concurrent with the one under the pointer. It doubles as the key to the three
 * marks.
 */
export function RelationCounts({ relations }: { relations: readonly (Relation | null)[] }) {
  const count = (relation: Relation) => relations.filter((one) => one === relation).length;
  return (
    <p className="mt-1 flex flex-wrap gap-x-4">
      <RelationKey relation="past" words={`${count('past')} before it`} />
      <RelationKey relation="future" words={`${count('future')} after it`} />
      <RelationKey relation="concurrent" words={`${count('concurrent')} concurrent with it`} />
    </p>
  );
}
