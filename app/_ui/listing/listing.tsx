'use client';
/** Numbered source lines, some of them marked. The text comes with the page and the colours follow. */
import type { Ref } from 'react';
import type { Language } from '#contract/language/languages.ts';
import type { Token } from './colour-lines.ts';
import { Coloured, hangingIndent, useColours } from './coloured.tsx';

interface ExcerptProps {
  /** The whole file: colours depend on what comes before the excerpt. */
  lines: readonly string[];
  marked?: readonly number[] | undefined;
  excerpt: { first: number; last: number };
  ref?: Ref<HTMLElement>;
}

export function Listing({ language, ...props }: ExcerptProps & { language: Language }) {
  return <ListedLines {...props} tokens={useColours(props.lines, language)} />;
}

interface ListedLinesProps extends ExcerptProps {
  /** From `useColours`, so that several excerpts of a file can share them. */
  tokens: readonly Token[][] | null;
  /** Whether to drop the indentation that all its lines have, for a narrow pane. */
  flush?: boolean;
}

export function ListedLines({ lines, tokens, marked, excerpt: { first, last }, flush, ref }: ListedLinesProps) {
  const marks = new Set(marked);
  const shown = lines.slice(first - 1, last);
  const indent = flush ? Math.min(...shown.map((line) => line.search(/\S/)).filter((column) => column >= 0)) : 0;
  return (
    <code ref={ref} className="listing" translate="no">
      {shown.map((whole, offset) => {
        const number = first + offset;
        const line = whole.slice(indent);
        const coloured = tokens?.[number - 1];
        const Line = marks.has(number) ? 'mark' : 'span';
        return (
          <Line key={number} data-line={number} style={hangingIndent(line)}>
            <Coloured text={line} tokens={coloured && fromColumn(indent, coloured)} />
            {'\n'}
          </Line>
        );
      })}
    </code>
  );
}

function fromColumn(column: number, tokens: readonly Token[]): Token[] {
  let end = 0;
  return tokens.flatMap(({ text, className }) => {
    const start = end;
    end += text.length;
    return end > column ? { text: text.slice(Math.max(0, column - start)), className } : [];
  });
}
