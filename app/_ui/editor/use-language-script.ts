'use client';
import { useEffect, useState } from 'react';
import type { Language } from '#contract/language/languages.ts';
import { untilOnline } from './files/start-worker.ts';
import { loadEditor } from './load-editor.ts';

/**
 * Loads the editor's script for a language, and tries again until it arrives. Renders after each try, and returns
 * whether the last one failed.
 */
export function useLanguageScript(language: Language | null): boolean {
  const [tried, setTried] = useState<{ language: Language; failed: boolean } | null>(null);
  useEffect(() => {
    if (language === null) return;
    let wanted = true;
    const load = async () => {
      while (wanted) {
        const failed = !(await loadEditor(language).catch(() => null));
        if (wanted) setTried({ language, failed });
        if (!failed) return;
        await untilOnline();
      }
    };
    void load();
    return () => void (wanted = false);
  }, [language]);
  return tried?.language === language && tried.failed;
}
