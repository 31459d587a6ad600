'use client';
/** Leads from the start page to the desk. A clock ends open practice, so that is saved first. */
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import type { Mode } from '#contract/attempt/attempt.ts';
import { compareCopy, postStart } from '#server/work/attempt/actions.ts';
import { useStart } from '#ui/attempt/start/use-start.ts';
import { unsavedWords } from '#ui/draft/unsaved-words.ts';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';
import type { AnalysisState } from './use-analysis-attempt.ts';

export function useAnalysisStart(page: AnalysisDeskProps, { controls, work }: AnalysisState) {
  const router = useRouter();
  // Open practice recovers its own unsaved text, so none of that is left behind.
  const earlier = page.attempts.filter(({ id }) => !page.about || id !== page.attempt?.id);
  const start = useStart(page.account, earlier, controls, { compareCopy, postStart });
  const [savingFor, setSavingFor] = useState<Mode | null>(null);
  const begin = async (mode: Mode) => {
    if (page.about && mode !== 'practice') {
      setSavingFor(mode);
      const unsaved = unsavedWords(await work.draft.flush());
      setSavingFor(null);
      if (unsaved !== null) return controls.refuse(unsaved);
    }
    await controls.start(mode, (begun) => {
      if (begun.id !== page.attempt?.id) start.behind.carry(begun);
      // The query would ask for the start page again. After `history.replaceState`, Next may reload the whole page.
      if (location.search !== '') router.replace(location.pathname);
    });
  };
  return { ...start, begin, starting: controls.starting ?? savingFor };
}

export type AnalysisStart = ReturnType<typeof useAnalysisStart>;
