'use client';
/** The analysis in the editor, and its draft. */
import { useMemo } from 'react';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import { isSaved } from '#ui/draft/draft-sync.ts';
import { analysisOf, proseOf } from '#ui/prose/analysis/analysis-draft.ts';
import { useProseDraft } from '#ui/prose/drafting/use-prose-draft.ts';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';

/** `idle` means that no attempt is open, so there is nothing to save. */
export function useAnalysis(
  { account, attempt, work, incident: { slug: incident } }: AnalysisDeskProps,
  idle: boolean,
) {
  const owner = { account, attempt: attempt?.id ?? '' };
  const begin = proseOf(analysisOf(work.prose, incident));
  const { prose, ready, draft } = useProseDraft(owner, attempt?.draft ?? null, begin, idle);
  const analysis = useMemo(() => analysisOf(prose, incident), [prose, incident]);
  const write = (change: (before: Analysis) => Analysis) =>
    draft.writeProse((before) => proseOf(change(analysisOf(before, incident))));
  /** Saves everything, even the untouched initial text, and returns whether the server now has it. */
  const save = async (): Promise<boolean> => {
    if (draft.sync.known.revision === 0) write((before) => before);
    return draft.stage !== 'unopened' && isSaved(await draft.flush());
  };
  return { analysis, ready, write, save, draft };
}

export type AnalysisInHand = ReturnType<typeof useAnalysis>;
