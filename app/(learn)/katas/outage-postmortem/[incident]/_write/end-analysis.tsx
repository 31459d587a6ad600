'use client';
/** Asks before an analysis is submitted, or before a timed attempt ends without one. */
import type { ReactNode } from 'react';
import { leastWordsForReview, type Finding } from '#content/katas/outage-postmortem/findings.ts';
import { EndDialog, endings, type EndAs } from '#ui/attempt/end-dialog.tsx';
import { Button } from '#ui/controls/button.tsx';
import { flagged, holds } from '#ui/prose/analysis/live-findings.ts';
import { CheckList } from '#ui/prose/check-list.tsx';

interface EndAnalysisProps {
  as: EndAs;
  timed: boolean;
  findings: readonly Finding[];
  /** What submitting costs, or what it needs. */
  caution: ReactNode;
  busy: boolean;
  refusal: string | null;
  onConfirm(): void;
  /** Offered once submitting is refused under a clock, which has no other way out. */
  onGiveUp(): void;
  onClose(): void;
}

export function EndAnalysis({ as, timed, findings, caution, onGiveUp, ...dialog }: EndAnalysisProps) {
  if (as === 'abandoned')
    return (
      <EndDialog
        question="End without submitting?"
        labels={endings.anyway}
        expected={false}
        back={{ label: 'Keep writing', onClick: dialog.onClose }}
        {...dialog}
      >
        {!holds(findings) && (
          <>
            <p>Your analysis can’t be submitted yet:</p>
            <CheckList findings={findings.filter(({ blocks }) => blocks)} />
          </>
        )}
        <p>
          If you end now, your text is kept, and you can finish it in practice. The completion standard needs an
          analysis that is submitted in time.
        </p>
        <p className="text-ink-2">
          If you let the time run out instead, an analysis of {leastWordsForReview} words or more is submitted as it
          stands.
        </p>
      </EndDialog>
    );
  const wayOut = timed && dialog.refusal !== null && (
    <Button className="mt-3" onClick={onGiveUp}>
      End without submitting
    </Button>
  );
  const flags = flagged(findings);
  return (
    <EndDialog question="Submit this analysis?" labels={endings.submit} expected wayOut={wayOut} {...dialog}>
      <p className="text-ink-2">
        Submitting {timed && 'stops the clock and '}ends the attempt. You can’t edit the analysis afterwards, unless it
        needs another try.
      </p>
      {caution && <p>{caution}</p>}
      {flags.length > 0 && <CheckList findings={flags} />}
    </EndDialog>
  );
}
