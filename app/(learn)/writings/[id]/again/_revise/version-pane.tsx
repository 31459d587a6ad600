'use client';
/** The fields of the new version, with the reviewer's remarks beside them. */
import { useEffect, useRef } from 'react';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Pane } from '#ui/desk/desk.tsx';
import { SavedState } from '#ui/draft/saved-state.tsx';
import { analysisOf, proseOf } from '#ui/prose/analysis/analysis-draft.ts';
import { AnalysisSheet } from '#ui/prose/analysis/analysis-sheet.tsx';
import { KeyReply } from '#ui/prose/key-reply.tsx';
import { StandaloneNotes } from '#ui/prose/drafting/standalone-notes.tsx';
import { QuotationState } from '#ui/prose/quotation-state.tsx';
import { ArgumentField } from './argument-field.tsx';
import type { RevisionState } from './use-revision.ts';

interface FieldsProps {
  writing: WritingDetail;
  revision: RevisionState;
}

export function VersionPane({ name, writing, revision }: FieldsProps & { name: string }) {
  const { work } = revision;
  const { refusal } = work;
  const alert = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (refusal) alert.current?.scrollIntoView({ block: 'nearest' });
  }, [refusal]);
  return (
    <Pane name="write" label="New version" className="desk-write">
      <div className="pane-head bg-panel max-wide:flex-wrap max-wide:gap-y-0 max-wide:py-2">
        <h1 className="grow text-13 max-wide:w-full">{name}, new version</h1>
        <SavedState draft={work.draft} standalone="submitted" />
        <ResubmitButton revision={revision} className="max-wide:hidden" />
      </div>
      <div className="pane-body" tabIndex={-1}>
        <div className="mx-auto max-w-[41rem]">
          <StandaloneNotes work={work} to={`/writings/${writing.id}`} />
        </div>
        <RefusalNote
          ref={alert}
          message={refusal && `${refusal} Your text is still here.`}
          className="mx-auto mt-4 max-w-[41rem]"
        />
        <Fields writing={writing} revision={revision} />
      </div>
    </Pane>
  );
}

function Fields({ writing, revision }: FieldsProps) {
  const { work, analysis, incident, quotation } = revision;
  const keys = writing.rubric?.keys;
  const latest = writing.reviews.at(-1);
  const remarks = latest?.remarks.map((remark) => ({ ...remark, by: latest.by })) ?? [];
  const known = quotation === 'asking' || quotation === 'later' ? null : quotation;
  return revision.isAnalysis ? (
    <AnalysisSheet
      ref={revision.sheet}
      analysis={analysis}
      onChange={(change) => work.write((before) => proseOf(change(analysisOf(before, incident))))}
      readOnly={!work.open}
      quotationState={analysis.quotation.trim() !== '' && known && <QuotationState state={known} />}
      remarks={remarks}
      below={(index) =>
        keys && <KeyReply question={questions[index]!} claims={analysis.claims} questionKey={keys[index]!} />
      }
    />
  ) : (
    <ArgumentField
      prose={work.prose}
      readOnly={!work.open}
      onChange={(argument) => work.write(() => ({ argument }))}
      remarks={remarks}
    />
  );
}

export function ResubmitButton({ revision, className }: { revision: RevisionState; className?: string }) {
  const { sending } = revision.work;
  return (
    <Button
      look="primary"
      className={className}
      aria-disabled={!revision.ready || sending}
      aria-keyshortcuts="Control+Enter"
      onClick={revision.submit}
    >
      {sending ? 'Submitting' : 'Resubmit'}{' '}
      <kbd className="max-wide:hidden" translate="no">
        Ctrl ↵
      </kbd>
    </Button>
  );
}
