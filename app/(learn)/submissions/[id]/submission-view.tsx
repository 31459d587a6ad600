'use client';
/** A submission's source beside its verdict, or beside the judge's progress until the verdict arrives. */
import { useCallback, useState } from 'react';
import type { SubmissionState } from '../../../../contract/progress.ts';
import { InstructorNotes } from '../../../_ui/announcement/notes-on.tsx';
import type { SourceHandle } from '../../../_ui/editor/mount-source.ts';
import { SourceView } from '../../../_ui/editor/source-view.tsx';
import type { Subject } from '../../../_ui/verdict/job.ts';
import { JobProgress } from '../../../_ui/verdict/job-progress.tsx';
import { useSubmission } from '../../../_ui/verdict/use-submission.ts';
import { VerdictView } from '../../../_ui/verdict/verdict-view.tsx';
import { useStepThroughKey } from '../../../_ui/viewer/step-through.tsx';
import { PrintedSource } from './printed-source.tsx';

interface SubmissionViewProps {
  /** Holds the shown part of the source. */
  subject: Subject;
  state: SubmissionState;
  /** Characters of the source that are not shown. */
  leftOut: number;
}

export function SubmissionView({ subject, state, leftOut }: SubmissionViewProps) {
  const { id, language, source, createdAt } = subject;
  const followed = useSubmission(subject, state);
  useStepThroughKey(id, followed.state.kind === 'done' ? followed.state.verdict : null);
  const [handle, setHandle] = useState<SourceHandle | null>(null);
  const reveal = useCallback((line: number, column?: number) => handle?.reveal(line, column), [handle]);
  return (
    <div className="submission-columns">
      <section aria-label="Verdict" className="min-w-0">
        {followed.state.kind === 'done' ? (
          <InstructorNotes value={followed.state.instructorNotes ?? []}>
            <VerdictView
              submission={id}
              verdict={followed.state.verdict}
              ruleNotes={followed.state.ruleNotes}
              explained={followed.state.explained}
              createdAt={createdAt}
              edited={0}
              lineNow={(line) => line}
              onReveal={reveal}
            />
          </InstructorNotes>
        ) : (
          <JobProgress progress={followed.state} connection={followed.connection} />
        )}
      </section>
      <section aria-label="Source" className="min-w-0 print:hidden">
        <h2 className="mb-2">Source</h2>
        {leftOut > 0 && (
          <p className="note note-ochre mb-3">
            <span>
              The last {leftOut.toLocaleString('en-GB')} characters are not shown.{' '}
              <a href={`/submissions/${id}/source`} download>
                Download full source
              </a>
            </span>
          </p>
        )}
        <SourceView options={{ source, language, label: 'Source' }} onReady={setHandle} />
      </section>
      <PrintedSource source={source} leftOut={leftOut} />
    </div>
  );
}
