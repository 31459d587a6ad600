'use client';
/** The learner's code at an event: the lines that acted, and those that assign to a field that changed. */
import { useLayoutEffect, useMemo, useRef } from 'react';
import { actedOf, actingExcerpts, assignmentsTo } from '#ui/execution/variables/excerpts.ts';
import { useColours } from '#ui/listing/coloured.tsx';
import { ListedLines } from '#ui/listing/listing.tsx';
import type { Narration } from '../stepping/narration.ts';
import { FieldNames } from '../stepping/outcome.tsx';
import type { OwnCode } from '../../variables/own-code.ts';

interface ActingCodeProps {
  narration: Narration;
  event: number;
  code: OwnCode;
  /** The field that the reader last followed. Its lines come first. */
  followed: string | null;
}

export function ActingCode({ narration, event, code: { language, source }, followed }: ActingCodeProps) {
  const { trace, names, history, changes } = narration;
  const lines = useMemo(() => source.split(/\r\n|\r|\n/), [source]);
  const tokens = useColours(lines, language);
  const acted = useMemo(() => actedOf(trace), [trace])(event);
  const changed = history.changedBy(event);
  const fields = new Set([...changed.filter((field) => field === followed), ...changes(event), ...changed]);
  const head = acted.lines.find(({ within }) => within !== undefined);
  const assigning = assignmentsTo(lines, [...fields], head?.line);
  const acting = actingExcerpts(lines, acted.lines);
  const marked = acted.lines.map(({ line }) => line);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (box.current) box.current.scrollTop = 0;
  }, [event]);
  return (
    <div ref={box} className="acting-code" tabIndex={0} role="region" aria-label="Code at this event">
      {assigning.excerpts.length > 0 && (
        <>
          <h3>
            Lines that assign to <FieldNames fields={assigning.fields} last="or" />
          </h3>
          <p>Found in the source’s text. They may not all have run.</p>
          {assigning.excerpts.map((excerpt) => (
            <ListedLines key={excerpt.first} lines={lines} tokens={tokens} excerpt={excerpt} flush />
          ))}
          {assigning.more > 0 && <p>And {assigning.more} more.</p>}
        </>
      )}
      <h3>
        {acted.by === event || acting.length === 0
          ? 'Lines that acted'
          : `Where ${names.inText(trace.events[acted.by]!.node)} made its call`}
      </h3>
      {acting.map((excerpt) => (
        <ListedLines key={excerpt.first} lines={lines} tokens={tokens} marked={marked} excerpt={excerpt} flush />
      ))}
      {acting.length === 0 && <p>The judge recorded none at this event.</p>}
    </div>
  );
}
