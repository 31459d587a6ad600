'use client';
/** Asks before an analysis is submitted, or before its attempt is given up. */
import { leastWordsForReview, type Finding } from '#content/katas/outage-postmortem/findings.ts';
import { EndDialog, endings, type EndAs } from '#ui/attempt/end-dialog.tsx';
import { flagged } from '#ui/prose/analysis/live-findings.ts';
import { CheckList } from '#ui/prose/check-list.tsx';

interface EndAnalysisProps {
  as: EndAs;
  timed: boolean;
  findings: readonly Finding[];
  busy: boolean;
  refusal: string | null;
  onConfirm(): void;
  onClose(): void;
}

export function EndAnalysis({ as, timed, findings, ...dialog }: EndAnalysisProps) {
  if (as === 'abandoned')
    return (
      <EndDialog question="Give up this attempt?" labels={endings.giveUp} expected={false} {...dialog}>
        <p>
          Your analysis won’t be reviewed
          {timed && ' and doesn’t count. Another timed attempt starts with empty answers'}.
        </p>
        <p className="text-ink-2">Your drafts stay in your history. This can’t be undone.</p>
        {timed && (
          <p className="text-ink-2">
            If you let the time run out instead, an analysis of {leastWordsForReview} words or more is reviewed as it
            stands.
          </p>
        )}
      </EndDialog>
    );
  const flags = flagged(findings);
  return (
    <EndDialog question="Submit this analysis?" labels={endings.submit} expected {...dialog}>
      <p className="text-ink-2">
        Submitting {timed && 'stops the clock and '}ends the attempt. You can’t edit the analysis afterwards unless it’s
        returned to you.
      </p>
      {flags.length > 0 && <CheckList findings={flags} />}
    </EndDialog>
  );
}
