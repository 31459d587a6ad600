'use client';
/** The learner's code at an event: the lines that acted. */
import { useLayoutEffect, useMemo, useRef } from 'react';
import { actedOf, actingExcerpts } from '#ui/execution/variables/excerpts.ts';
import { useColours } from '#ui/listing/coloured.tsx';
import { ListedLines } from '#ui/listing/listing.tsx';
import type { Narration } from '../stepping/narration.ts';
import type { ShownCode } from '../../variables/own-code.ts';

interface ActingCodeProps {
  narration: Narration;
  event: number;
  code: ShownCode;
}

export function ActingCode({ narration, event, code: { language, source } }: ActingCodeProps) {
  const { trace, names } = narration;
  const lines = useMemo(() => source.split(/\r\n|\r|\n/), [source]);
  const tokens = useColours(lines, language);
  const acted = useMemo(() => actedOf(trace), [trace])(event);
  const acting = actingExcerpts(lines, acted.lines);
  const marked = acted.lines.map(({ line }) => line);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (box.current) box.current.scrollTop = 0;
  }, [event]);
  return (
    <div ref={box} className="acting-code" tabIndex={0} role="region" aria-label="Code at this event">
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
