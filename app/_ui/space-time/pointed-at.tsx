/** A fixed-height caption below the diagram: the event under the pointer, and how the others relate to it. */
import { wordsOf } from '../../../content/words/lookup.ts';
import type { Trace } from '../../../contract/trace.ts';
import { momentOf } from '../story/moment-of.ts';
import { describeEvent, outcomeOf, spokenEvent } from './describe.ts';
import type { Relation } from './happened-before.ts';

interface PointedAtProps {
  trace: Trace;
  pointed: number | null;
  relations: readonly (Relation | null)[] | undefined;
}

export function PointedAt({ trace, pointed, relations }: PointedAtProps) {
  const known = relations && pointed !== null && trace.events[pointed] !== undefined;
  const inTwoLines = wordsOf(trace).diagram.hasLongOutcomes;
  return (
    <div className={`mt-2 text-12 text-ink-2 ${inTwoLines ? 'min-h-[3.75rem]' : 'min-h-[3.25rem]'}`} aria-hidden="true">
      {known ? (
        <>
          {inTwoLines ? (
            <>
              <p className="truncate text-ink">{`${describeEvent(trace, pointed)}, ${momentOf(trace, pointed)}`}</p>
              <p className="truncate">{outcomeOf(trace, pointed)}</p>
            </>
          ) : (
            <p className="truncate text-ink">{spokenEvent(trace, pointed)}</p>
          )}
          <RelationCounts relations={relations} />
        </>
      ) : (
        <p className="text-ink-3 print:hidden">
          <span className="pointer-coarse:hidden">Point at</span>
          <span className="hidden pointer-coarse:inline">Tap</span> an event to see what happened before it, after it
          and concurrently.
        </p>
      )}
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
      <Key relation="past">{count('past')} before it</Key>
      <Key relation="future">{count('future')} after it</Key>
      <Key relation="concurrent">{count('concurrent')} concurrent with it</Key>
    </p>
  );
}

function Key({ relation, children }: { relation: Relation; children: React.ReactNode }) {
  return (
    <span className="inline-flex items-center gap-1.5">
      <svg className="st" width="12" height="12" viewBox="0 0 12 12">
        <circle className={`event event-${relation}`} cx="6" cy="6" r="4" />
      </svg>
      <span>{children}</span>
    </span>
  );
}
