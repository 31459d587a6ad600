'use client';
/** The analysis desk's state: the attempt, its draft, and the checks that run as the learner types. */
import { useRouter } from 'next/navigation';
import { useRef, useState } from 'react';
import { endAttempt, openHint, startAttempt } from '#server/work/attempt/actions.ts';
import { checkQuotation } from '#server/work/publication/actions.ts';
import type { EndAs } from '#ui/attempt/end-dialog.tsx';
import { useHintNotes } from '#ui/attempt/hints/use-hint-notes.ts';
import { useAttempt, type AttemptActions } from '#ui/attempt/use-attempt.ts';
import { notSaved } from '#ui/draft/unsaved-words.ts';
import { liveFindings } from '#ui/prose/analysis/live-findings.ts';
import { useQuotationCheck } from '#ui/prose/analysis/use-quotation-check.ts';
import { incidentInSentence } from '#ui/prose/incident-name.ts';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';
import { useAnalysis } from './use-analysis.ts';
import { useFeedback } from './use-feedback.tsx';

export function useAnalysisAttempt(props: AnalysisDeskProps) {
  const { account, kata, stored, attempt: given } = props;
  const incident = props.incident.slug;
  const router = useRouter();
  // An attempt that expired before the page opened is over. One that expires while the learner writes stays in view.
  const [wasOpen] = useState(given?.state.kind === 'open' || given?.state.kind === 'expiring');
  const submitted = useRef<string | null>(null);
  const work = useAnalysis(props, !wasOpen);
  const { analysis, draft } = work;
  const actions = actionsFor(props, (writing) => (submitted.current = writing));
  const controls = useAttempt(kata.slug, given, draft, actions);
  const { attempt, phase, clock } = controls;
  const hintNotes = useHintNotes(account, attempt, openHint);
  const quotation = useQuotationCheck({ incident, quotation: analysis.quotation, stored }, checkQuotation);
  const feedback = useFeedback(props, analysis);

  const end = async (as: EndAs, onEnded: () => void) => {
    // Abandoned work stays in the history if it can be saved.
    if (as === 'abandoned') await draft.flush();
    if (as === 'handed-in' && !(await work.save())) return controls.refuse(notSaved);
    if (!(await controls.end(as))) return;
    onEnded();
    if (as === 'handed-in' && submitted.current !== null) router.push(`/writings/${submitted.current}`);
  };
  const active = attempt && wasOpen && !props.about ? { attempt, clock, draft } : null;
  return {
    work,
    controls,
    /** Null while the start page replaces the desk. */
    active,
    isWriting: active !== null && phase === 'open' && work.ready,
    hintNotes: phase === 'open' ? hintNotes : null,
    quotation,
    feedback,
    findings: liveFindings(analysis, quotation, attempt?.mode === 'practice'),
    end,
  };
}

export type AnalysisState = ReturnType<typeof useAnalysisAttempt>;

/** Binds the server's actions to one incident. `onEnded` gets the id of the writing that was submitted, if any. */
function actionsFor(
  { incident: { slug: incident }, titles }: AnalysisDeskProps,
  onEnded: (writing: string | null) => void,
): AttemptActions {
  return {
    async start(input) {
      const answer = await startAttempt({ ...input, incident });
      if (answer.kind !== 'already-open' || answer.attempt.incident === incident) return answer;
      const other =
        answer.attempt.incident === null ? 'another incident' : incidentInSentence(answer.attempt.incident, titles);
      return { kind: 'refused', message: `Your analysis of ${other} is still open. End that attempt first.` };
    },
    async end(input) {
      const answer = await endAttempt(input);
      if (answer.kind === 'ended') onEnded(answer.writing);
      return answer;
    },
  };
}
