'use client';
/** A submission's source beside its verdict, or beside the judge's progress until the verdict arrives. */
import { useSearchParams } from 'next/navigation';
import { useMemo, useState } from 'react';
import type { SubmissionState } from '#contract/job/progress.ts';
import type { Discussion } from '#contract/teaching/conversation.ts';
import { InstructorNotes } from '#ui/announcement/notes-on.tsx';
import type { Subject } from '#ui/job/job.ts';
import { useSubmission } from '#ui/job/use-job.ts';
import { JobProgress } from '#ui/verdict/job-progress.tsx';
import { useStepThroughKey } from '#ui/verdict/step-through.tsx';
import { VerdictAnnouncer } from '#ui/verdict/verdict-announcer.tsx';
import { VerdictView } from '#ui/verdict/verdict-view.tsx';
import { AskButton } from '../_conversation/ask-button.tsx';
import type { Picked } from '../_conversation/commented-source.tsx';
import { askedLine, blamedLine, sourceLines } from '../_conversation/source-lines.ts';
import { useDiscussion } from '../_conversation/use-discussion.ts';
import { SourceSection } from './source-section.tsx';
import './submission-view.css';

interface SubmissionViewProps {
  /** Holds the shown part of the source. */
  subject: Subject;
  state: SubmissionState;
  /** Characters of the source that are not shown. */
  leftOut: number;
  discussion: Discussion | null;
}

export function SubmissionView({ subject, state, leftOut, discussion }: SubmissionViewProps) {
  const { id, language, source, createdAt } = subject;
  const followed = useSubmission(subject, state);
  const verdict = followed.state.kind === 'done' ? followed.state.verdict : null;
  useStepThroughKey(id, verdict);
  const talk = useDiscussion(id, discussion);
  const { lines, leftOut: beyond } = useMemo(() => sourceLines(source), [source]);
  const address = useSearchParams();
  const [picked, pick] = useState<Picked | null>(() => {
    const line = askedLine(address.get('line'), lines);
    return line === null ? null : { line, open: true };
  });
  const ask = talk && talk.cohorts.length > 0 && (
    <AskButton side={talk.side} onClick={() => pick({ line: blamedLine(verdict, lines), open: true })} />
  );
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
              solutionCosts={followed.state.solutionCosts}
              changes={followed.state.changes}
              lesson={followed.state.lesson}
              createdAt={createdAt}
              edited={0}
              lineNow={(line) => line}
              onReveal={(line) => pick({ line: Math.min(line, lines.length), open: false })}
              tool={ask}
            />
          </InstructorNotes>
        ) : (
          <JobProgress progress={followed.state} connection={followed.connection} />
        )}
      </section>
      <VerdictAnnouncer followed={followed} />
      <SourceSection
        id={id}
        lines={lines}
        language={language}
        verdict={verdict}
        talk={talk}
        picked={picked}
        leftOut={leftOut + beyond}
        onPick={pick}
      />
    </div>
  );
}
