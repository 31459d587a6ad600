'use client';
/** Source lines whose text comes with the page, and whose colours follow. */
import { useEffect, useState, type CSSProperties } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Token } from './colour-lines.ts';

/** Each line's tokens, or null until they arrive. Without `lines` or a `language`, they never do. */
export function useColours(lines: readonly string[] | null, language: Language | null): Token[][] | null {
  const [coloured, setColoured] = useState<{ text: string; tokens: Token[][] } | null>(null);
  const text = lines?.join('\n');
  useEffect(() => {
    if (text === undefined || language === null) return;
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
  return coloured !== null && coloured.text === text ? coloured.tokens : null;
}

/**
 * Tells the styles how far a line is indented, so that it wraps below that. A tab counts two columns, as they draw it:
 * an odd count would shift the line's tab stops.
 */
export const hangingIndent = (line: string): CSSProperties =>
  ({ '--indent': Math.min(/^\s*/.exec(line)![0].replaceAll('\t', '  ').length, 12) }) as CSSProperties;

/** Some browsers split a text node at 65,536 UTF-16 units while they parse, and hydration then fails. */
const inTextNodes = (text: string): string[] => text.match(/[^]{1,32768}/gu) ?? [];

/** A learner's code may hold characters that would reorder or hide its neighbours. */
export const Coloured = ({ text, tokens }: { text: string; tokens: readonly Token[] | undefined }) =>
  tokens?.map(({ text: part, className }, index) => (
    <span key={index} className={className}>
      {visibleText(part)}
    </span>
  )) ?? inTextNodes(visibleText(text));
