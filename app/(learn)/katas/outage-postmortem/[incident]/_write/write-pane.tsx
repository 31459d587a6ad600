'use client';
/** The answers, with any notices above them. */
import type { ReactNode, Ref } from 'react';
import type { WritingRow } from '#domain/work/writing/versions.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Pane } from '#ui/desk/desk.tsx';
import { AnalysisSheet, type AnalysisSheetHandle } from '#ui/prose/analysis/analysis-sheet.tsx';
import type { QuotationKnown } from '#ui/prose/analysis/use-quotation-check.ts';
import { QuotationState } from '#ui/prose/quotation-state.tsx';
import { notReviewedSentence } from './how-it-ended.ts';
import type { AnalysisInHand } from './use-analysis.ts';

interface WritePaneProps {
  bodyRef: Ref<HTMLDivElement>;
  sheetRef: Ref<AnalysisSheetHandle>;
  work: AnalysisInHand;
  writing: boolean;
  quotation: QuotationKnown;
  /** Why this analysis earns no points. */
  warning: string | null;
  below: ((index: number) => ReactNode) | undefined;
  /**
   * Set if the attempt ended while the page was open. Once the page knows the outcome, `submitted` is the submitted
   * analysis, or `drafts` is the path of the drafts if nothing could be submitted.
   */
  over: {
    expired: boolean;
    submitted: Pick<WritingRow, 'id' | 'state' | 'words'> | null;
    drafts: string | null;
  } | null;
}

export function WritePane({ bodyRef, sheetRef, work, writing, quotation, warning, below, over }: WritePaneProps) {
  const { analysis, write, draft } = work;
  const known = quotation === 'asking' || quotation === 'later' ? null : quotation;
  return (
    <Pane name="write" label="Analysis" className="desk-write">
      <div className="pane-body" ref={bodyRef} tabIndex={-1}>
        <div className="mx-auto max-w-[41rem]" aria-live="polite">
          {over && <Over {...over} unsaved={draft.sync.kind === 'ended' && draft.sync.unsaved !== null} />}
          {warning && !over && <p className="note note-ochre mt-4 wrap-anywhere">{warning}</p>}
          {draft.recovered && !over && (
            <p className="note mt-4">Restored unsaved changes from this browser. They appear in your answers below.</p>
          )}
        </div>
        <AnalysisSheet
          ref={sheetRef}
          analysis={analysis}
          onChange={write}
          readOnly={!writing}
          below={below}
          quotationState={analysis.quotation.trim() !== '' && known && <QuotationState state={known} />}
        />
      </div>
    </Pane>
  );
}

function Over({ expired, submitted, drafts, unsaved }: NonNullable<WritePaneProps['over']> & { unsaved: boolean }) {
  return (
    <p className="note note-ochre mt-4 flex-wrap items-center" data-over={expired ? 'expired' : 'ended'}>
      <span className="grow">
        <b>{expired ? 'Time is up.' : 'This attempt has ended.'}</b> {whatBecame(expired, submitted, drafts !== null)}{' '}
        {unsaved && 'Changes since the last save weren’t included. They’re kept in this browser and shown below.'}
      </span>
      {submitted && (
        <Link className={buttonClass({ look: 'primary' })} href={`/writings/${submitted.id}`}>
          View analysis
        </Link>
      )}
      {drafts !== null && (
        <Link className={buttonClass({ look: 'primary' })} href={drafts}>
          View saved versions
        </Link>
      )}
    </p>
  );
}

function whatBecame(expired: boolean, submitted: Pick<WritingRow, 'state' | 'words'> | null, lost: boolean): string {
  if (lost) return 'Your text was empty or couldn’t be submitted. Any saved versions are in your history.';
  if (submitted === null) return expired ? 'Submitting your last saved version.' : '';
  if (submitted.state.kind === 'incomplete') return notReviewedSentence(submitted.words);
  return expired
    ? 'Your analysis was submitted in time, as last saved, with a note of anything that’s missing.'
    : 'Your analysis was submitted as last saved.';
}
