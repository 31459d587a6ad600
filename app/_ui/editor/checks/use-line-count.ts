'use client';
/** Tracks one function's length as the learner types, counted as the judge counts it. */
import { useEffect, useRef, useState } from 'react';
import type { LineCount } from '#content/source/line-count.ts';
import type { Language } from '#contract/language/languages.ts';
import { openFormatter, type Formatter } from './ask-formatter.ts';

/** How long after the last keystroke the count starts. */
const pauseMs = 150;

/**
 * The most recent line count of function `name`. Null until the first count arrives, or if there is nothing to count.
 */
export function useLineCount(name: string | null, language: Language, source: string | undefined): LineCount | null {
  const [count, setCount] = useState<LineCount | null>(null);
  const formatter = useRef<Formatter | null>(null);
  useEffect(() => {
    const opened = (formatter.current = openFormatter(language));
    return () => {
      opened.stop();
      setCount(null);
    };
  }, [language]);
  useEffect(() => {
    if (name === null || source === undefined) return;
    const ask = () => void formatter.current?.ask<LineCount>({ kind: 'count', source, language, name }).then(setCount);
    const timer = setTimeout(ask, pauseMs);
    return () => clearTimeout(timer);
  }, [name, language, source]);
  return count;
}
