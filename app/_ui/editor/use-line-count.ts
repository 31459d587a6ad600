'use client';
/** Tracks one function's length as the learner types, counted as the judge counts it. */
import { useEffect, useRef, useState } from 'react';
import type { LineCount } from '../../../content/source/line-count.ts';
import type { Language } from '../../../contract/languages.ts';
import { openRuff } from './ask-ruff.ts';
import { createWorker } from './editor-files.ts';

/** How long after the last keystroke the count starts. */
const pauseMs = 150;

/**
 * The most recent line count of function `name`. Null until the first count arrives, or if there is nothing to count.
 */
export function useLineCount(name: string | null, language: Language, source: string | undefined): LineCount | null {
  const [count, setCount] = useState<LineCount | null>(null);
  const counter = useRef<Counter | null>(null);
  useEffect(() => {
    if (name === null) return;
    const made = (language === 'python' ? countWithRuff : countWithPrettier)(name, language, setCount);
    counter.current = made;
    return () => {
      made.stop();
      counter.current = null;
      setCount(null);
    };
  }, [name, language]);
  useEffect(() => {
    if (name === null || source === undefined) return;
    const timer = setTimeout(() => counter.current?.count(source), pauseMs);
    return () => clearTimeout(timer);
  }, [name, language, source]);
  return count;
}

interface Counter {
  count(source: string): void;
  stop(): void;
}

type StartCounter = (name: string, language: Language, onCount: (count: LineCount | null) => void) => Counter;

const countWithPrettier: StartCounter = (name, language, onCount) => {
  const worker = createWorker('prettier.worker.js', 'line-count');
  worker.addEventListener('message', ({ data }: MessageEvent<LineCount>) => onCount(data));
  return {
    count: (source) => worker.postMessage({ kind: 'count', source, language, name }),
    stop: () => worker.terminate(),
  };
};

const countWithRuff: StartCounter = (name, _, onCount) => {
  const ruff = openRuff();
  return {
    count: (source) => void ruff.ask<LineCount>({ kind: 'count', source, name }).then(onCount),
    stop: ruff.stop,
  };
};
