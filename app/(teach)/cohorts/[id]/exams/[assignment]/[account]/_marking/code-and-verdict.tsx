'use client';
/** The last code beside its verdict, or beside the judge's progress until the verdict arrives. */
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import type { SubmissionState } from '#contract/job/progress.ts';
import type { Subject } from '#ui/job/job.ts';
import { useSubmission } from '#ui/job/use-job.ts';
import { JobProgress } from '#ui/verdict/job-progress.tsx';
import { useStepThroughKey } from '#ui/verdict/step-through.tsx';
import { VerdictView } from '#ui/verdict/verdict-view.tsx';
import { CodeSection } from './code-section.tsx';

export function CodeAndVerdict({ subject, state: stateAtRender }: { subject: Subject; state: SubmissionState }) {
  const { state, connection } = useSubmission(subject, stateAtRender);
  useStepThroughKey(subject.id, state.kind === 'done' ? state.verdict : null);

  const router = useRouter();
  const pointsAreStale = state.kind === 'done' && stateAtRender.kind !== 'done';
  useEffect(() => {
    if (pointsAreStale) router.refresh();
  }, [pointsAreStale, router]);

  const listing = useRef<HTMLElement>(null);
  const [marked, mark] = useState<number[]>([]);
  const reveal = (line: number): void => {
    mark([line]);
    listing.current?.children[line - 1]?.scrollIntoView({ block: 'center' });
  };

  return (
    <div className="grid grid-cols-2 gap-x-12 gap-y-8 [--behind-diagram:var(--color-page)] max-wide:grid-cols-1">
      <section aria-label="Verdict" className="min-w-0">
        {state.kind === 'done' ? (
          <VerdictView
            submission={subject.id}
            verdict={state.verdict}
            ruleNotes={state.ruleNotes}
            explained={state.explained}
            solutionCosts={state.solutionCosts}
            createdAt={subject.createdAt}
            edited={0}
            lineNow={(line) => line}
            onReveal={reveal}
          />
        ) : (
          <JobProgress progress={state} connection={connection} />
        )}
      </section>
      <CodeSection
        ref={listing}
        title="Last code"
        code={subject}
        page={{ of: 'submission', href: `/submissions/${subject.id}` }}
        marked={marked}
      />
    </div>
  );
}
