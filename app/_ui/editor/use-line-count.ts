'use client';
/** Tracks one function's length as the learner types, counted as the judge counts it. */
import { useEffect, useRef, useState } from 'react';
import type { LineCount } from '../../../content/source/line-count.ts';
import type { Language } from '../../../contract/languages.ts';
import { createWorker } from './editor-files.ts';

/** How long after the last keystroke the count starts. */
const pauseMs = 150;

/**
 * The most recent line count of function `name`. Null until the first count arrives, or if there is nothing to count.
 */
export function useLineCount(name: string | null, language: Language, source: string | undefined): LineCount | null {
  const [count, setCount] = useState<LineCount | null>(null);
  const worker = useRef<Worker | null>(null);
  useEffect(() => {
    if (name === null) return;
    const made = createWorker('prettier.worker.js', 'line-count');
    made.addEventListener('message', ({ data }: MessageEvent<LineCount>) => setCount(data));
    worker.current = made;
    return () => {
      made.terminate();
      worker.current = null;
    };
  }, [name]);
  useEffect(() => {
    if (name === null || source === undefined) return;
    const timer = setTimeout(() => worker.current?.postMessage({ kind: 'count', source, language, name }), pauseMs);
    return () => clearTimeout(timer);
  }, [name, language, source]);
  return count;
}
