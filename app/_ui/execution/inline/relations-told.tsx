/**
 * Describes the event under the pointer, and counts the events before it, after it and concurrent with it. Given a
 * second event, it explains how the two relate.
 */
import { visibleText } from '#content/words/visible-text.ts';
import { grouped } from '#contract/text/counted.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { RelationKey } from '../diagram/relation-sign.tsx';
import { describeEvent } from '../story/describe.ts';
import type { Causality, Relation } from '../story/happened-before.ts';
import { momentOf } from '../story/names.ts';
import { pairInWords } from './pair-in-words.ts';

interface RelationsToldProps {
  trace: Trace;
  direct: Causality;
  relations: readonly (Relation | null)[];
  /** The event that the others are related to. */
  event: number | null;
  /** Whether it stays when the pointer leaves. */
  held: boolean;
  other: number | null;
}

export function RelationsTold({ trace, direct, relations, event, held, other }: RelationsToldProps) {
  if (event === null || !trace.events[event])
    return (
      <p className="text-ink-3 print:hidden">
        <span className="pointer-coarse:hidden">
          Point at an event to see what happened before it, after it and concurrently. Click or press ↵ to pin it, then
          point at another to compare them.
        </span>
        <span className="hidden pointer-coarse:inline">
          Tap an event to see what happened before it, after it and concurrently. Then tap another to compare them.
        </span>
      </p>
    );
  const number = (relation: Relation) => relations.filter((one) => one === relation).length;
  return (
    <>
      <p className="truncate">
        {visibleText(`${describeEvent(trace, event)}, ${momentOf(trace, event)}`)}
        {held && <span className="text-ink-3"> · pinned</span>}
      </p>
      <p className="flex flex-wrap gap-x-3">
        <RelationKey relation="past" words={`${grouped(number('past'))} before it`} />
        <RelationKey relation="future" words={`${grouped(number('future'))} after it`} />
        <RelationKey relation="concurrent" words={`${grouped(number('concurrent'))} concurrent`} />
      </p>
      {other !== null && <p className="mt-1 text-ink">{visibleText(pairInWords(trace, direct, event, other))}</p>}
    </>
  );
}
