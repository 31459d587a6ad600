'use client';
/** Numbered source lines, some of them marked. The text comes with the page and the colours follow. */
import type { Ref } from 'react';
import type { Language } from '#contract/language/languages.ts';
import { Coloured, hangingIndent, useColours } from './coloured.tsx';
import './listing.css';

interface ListingProps {
  /** The whole file: colours depend on what comes before the excerpt. */
  lines: readonly string[];
  language: Language;
  marked: readonly number[] | undefined;
  excerpt: { first: number; last: number };
  ref?: Ref<HTMLElement>;
}

export function Listing({ lines, language, marked, excerpt: { first, last }, ref }: ListingProps) {
  const tokens = useColours(lines, language);
  const marks = new Set(marked);
  return (
    <code ref={ref} className="listing" translate="no">
      {lines.slice(first - 1, last).map((line, offset) => {
        const number = first + offset;
        const Line = marks.has(number) ? 'mark' : 'span';
        return (
          <Line key={number} data-line={number} style={hangingIndent(line)}>
            <Coloured text={line} tokens={tokens?.[number - 1]} />
            {'\n'}
          </Line>
        );
      })}
    </code>
  );
}
