'use client';
/** Numbered source lines, some of them marked. The text comes with the page and the colours follow. */
import { useEffect, useState, type CSSProperties } from 'react';
import type { Language } from '../../../../../../contract/languages.ts';
import type { Token } from './colour-lines.ts';
import type { Excerpt } from './excerpt.ts';

interface ListingProps {
  /** The whole file: colours depend on what comes before the excerpt. */
  lines: readonly string[];
  language: Language;
  marked: readonly number[];
  excerpt: Excerpt;
}

export function Listing({ lines, language, marked, excerpt: { first, last } }: ListingProps) {
  const [coloured, setColoured] = useState<{ text: string; tokens: Token[][] } | null>(null);
  const text = lines.join('\n');
  useEffect(() => {
    let gone = false;
    import('./colour-lines.ts')
      .then(({ colourLines }) => colourLines(text.split('\n'), language))
      .then(
        (tokens) => gone || setColoured({ text, tokens }),
        // Plain text will do.
        () => undefined,
      );
    return () => void (gone = true);
  }, [text, language]);
  const tokens = coloured?.text === text ? coloured.tokens : null;
  const marks = new Set(marked);
  return (
    <code className="listing" translate="no">
      {lines.slice(first - 1, last).map((line, offset) => {
        const number = first + offset;
        const Line = marks.has(number) ? 'mark' : 'span';
        const indent = { '--indent': Math.min(line.length - line.trimStart().length, 12) } as CSSProperties;
        return (
          <Line key={number} data-line={number} style={indent}>
            {tokens?.[number - 1]?.map(({ text: part, className }, index) => (
              <span key={index} className={className}>
                {part}
              </span>
            )) ?? line}
            {'\n'}
          </Line>
        );
      })}
    </code>
  );
}
