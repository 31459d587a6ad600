'use client';
import { useEffect, useRef, useState } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { fetchAhead, filesAhead } from '#ui/editor/files/fetch-ahead.ts';
import { loadEditor } from '#ui/editor/load-editor.ts';

type Start = (mode: Mode, language: Language | null) => Promise<unknown>;

/**
 * Loads the editor while the learner reads, and holds back a start until it has loaded, so that no time is lost. Its
 * workers and icons follow, but hold nothing back: a learner can type without them.
 */
export function useEditorFirst(kata: Pick<Kata, 'lineLimit'>, language: Language, start: Start) {
  /** Null once loading has finished. */
  const loading = useRef<Promise<void> | null>(null);
  const [waiting, setWaiting] = useState<Mode | null>(null);
  const countsLines = Boolean(kata.lineLimit);
  useEffect(() => {
    const leaving = new AbortController();
    const finish = () => {
      loading.current = null;
      void fetchAhead(filesAhead(language, countsLines), leaving.signal);
    };
    loading.current = loadEditor(language).then(finish, finish);
    return () => leaving.abort();
  }, [language, countsLines]);
  const begin = async (mode: Mode, chosen: Language | null) => {
    if (waiting !== null) return;
    if (loading.current !== null) {
      setWaiting(mode);
      await loading.current;
      setWaiting(null);
    }
    await start(mode, chosen);
  };
  return { waiting, begin };
}
