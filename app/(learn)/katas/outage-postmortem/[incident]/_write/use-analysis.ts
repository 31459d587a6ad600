'use client';
/** The analysis in the editor, and its draft. */
import { useMemo } from 'react';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import type { CopyOwner } from '#ui/draft/local-copy.ts';
import { analysisOf, proseOf } from '#ui/prose/analysis/analysis-draft.ts';
import { useProseDraft } from '#ui/prose/drafting/use-prose-draft.ts';

export interface AnalysisSettings {
  owner: CopyOwner;
  incident: string;
  server: ServerDraft | null;
  work: Work;
  /** No attempt is open, so there is nothing to save. */
  idle: boolean;
  onAttempt(news: AttemptNews): void;
}

export function useAnalysis({ owner, incident, server, work, idle, onAttempt }: AnalysisSettings) {
  const begin = proseOf(analysisOf(work.prose, incident));
  const settings = { owner, server, prose: begin, idle, onAttempt };
  const { prose, ready, recovered, write: writeProse, draft } = useProseDraft(settings);
  const analysis = useMemo(() => analysisOf(prose, incident), [prose, incident]);
  const write = (change: (before: Analysis) => Analysis) =>
    writeProse((before) => proseOf(change(analysisOf(before, incident))));
  /** Saves everything, even the untouched initial text, and returns whether the server now has it. */
  const save = async (): Promise<boolean> => {
    if (draft.kept.sync.known.revision === 0) write((before) => before);
    const saved = await draft.keeper?.flush();
    return saved?.kind === 'clean' || saved?.kind === 'saved';
  };
  return { analysis, ready, recovered, write, save, draft };
}

export type AnalysisInHand = ReturnType<typeof useAnalysis>;
