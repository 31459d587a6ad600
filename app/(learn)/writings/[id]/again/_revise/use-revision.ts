'use client';
/** The new version of a returned text: its draft, its checks, and resubmitting it. */
import { useRef } from 'react';
import type { Prose } from '#contract/attempt/draft.ts';
import { checkQuotation } from '#server/work/publication/actions.ts';
import { submitRevision } from '#server/work/writing/actions.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { useFront } from '#ui/desk/desk.tsx';
import { useShortcuts } from '#ui/keyboard/use-shortcuts.ts';
import { analysisOf, proseOf } from '#ui/prose/analysis/analysis-draft.ts';
import type { AnalysisSheetHandle } from '#ui/prose/analysis/analysis-sheet.tsx';
import { holds, liveFindings } from '#ui/prose/analysis/live-findings.ts';
import { useQuotationCheck } from '#ui/prose/analysis/use-quotation-check.ts';
import { useStandaloneWriting } from '#ui/prose/drafting/use-standalone-writing.ts';
import type { ReviseDeskProps } from './revise-desk-props.ts';

export type PaneName = 'feedback' | 'write' | 'checks';

export function useRevision({ account, writing, draft: server, stored }: ReviseDeskProps) {
  const incident = writing.incident ?? '';
  const isAnalysis = writing.kind === 'analysis';
  const work = useStandaloneWriting({
    account,
    text: { kind: 'again', writing: writing.id },
    server,
    begin: proseIn(writing),
    submit: (prose, revision) => submitRevision({ writing: writing.id, prose, revision }),
  });
  const analysis = analysisOf(work.prose, incident);
  const quotation = useQuotationCheck(
    { incident, quotation: analysis.quotation, stored: stored && isAnalysis },
    checkQuotation,
  );
  const findings = isAnalysis ? liveFindings(analysis, quotation, writing.used?.mode === 'practice') : [];
  const ready = work.ready && holds(findings);

  const front = useFront<PaneName>('write');
  const sheet = useRef<AnalysisSheetHandle>(null);
  const checks = useRef<HTMLDivElement>(null);
  const submit = () => {
    if (ready || !work.ready) return void work.submit();
    front.showNow('checks');
    checks.current?.focus();
  };
  useShortcuts({ submit });
  return { work, incident, isAnalysis, analysis, quotation, findings, ready, front, sheet, checks, submit };
}

export type RevisionState = ReturnType<typeof useRevision>;

function proseIn({ text }: WritingDetail): Prose {
  switch (text.kind) {
    case 'analysis':
      return proseOf(text.analysis);
    case 'argument':
      return { argument: text.argument };
    case 'explanation':
      return { sentence: text.sentence };
  }
}
