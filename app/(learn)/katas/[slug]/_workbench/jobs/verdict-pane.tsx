'use client';
/** The judge's results: the verdict, the last run and all earlier submissions. */
import type { ReactNode, Ref } from 'react';
import type { SubmissionState } from '#contract/job/progress.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import { Tabs } from '#ui/controls/tabs.tsx';
import type { Job } from '#ui/job/job.ts';
import { useStepThroughKey } from '#ui/verdict/step-through.tsx';
import { VerdictView } from '#ui/verdict/verdict-view.tsx';
import { JobView, type LinksOf } from './job-view.tsx';
import { SubmissionsList } from './submissions-list.tsx';

export type VerdictTab = 'verdict' | 'run' | 'submissions';

interface VerdictPaneProps {
  tab: VerdictTab;
  onTab(tab: VerdictTab): void;
  submission: Job<SubmissionState>;
  /** The Run tab's panel. */
  run: ReactNode;
  /** The attempt's result so far. */
  result: ReactNode;
  /** The button that asks for help with a verdict that is no pass, if the learner can. */
  ask: ReactNode;
  submissions: readonly SubmissionRow[];
  inExam: boolean;
  /** How many schedules a submission is judged on, unless that depends on the program. */
  schedules: number | undefined;
  linksOf: LinksOf;
  onSubmitAgain(): void;
  bodyRef: Ref<HTMLDivElement>;
}

export function VerdictPane(props: VerdictPaneProps) {
  const { tab, onTab, submission, run, result, submissions, schedules, linksOf, ...rest } = props;
  const { followed } = submission;
  useStepThroughKey(followed?.subject.id, followed?.state.kind === 'done' ? followed.state.verdict : null);
  const verdict = (
    <JobView
      job={submission}
      first="sending"
      linksOf={linksOf}
      onAgain={rest.onSubmitAgain}
      empty={`Submit sends your code to the judge, a program that tests it in ${schedules?.toLocaleString('en') ?? 'hundreds of'} executions, each with its own order of events. Its verdict appears here. If your code breaks a rule, you get a counterexample: a short execution that shows how.`}
      render={({ state, subject }, links) =>
        state.kind === 'done' && (
          <VerdictView
            submission={subject.id}
            verdict={state.verdict}
            ruleNotes={state.ruleNotes}
            explained={state.explained}
            solutionCosts={state.solutionCosts}
            changes={state.changes}
            lesson={state.lesson}
            tool={state.verdict.kind !== 'passed' && rest.ask}
            createdAt={subject.createdAt}
            {...links}
          />
        )
      }
    />
  );
  const list = (
    <SubmissionsList
      submissions={submissions}
      shown={submission.followed?.subject.id ?? null}
      inExam={rest.inExam}
      onOpen={() => onTab('verdict')}
    />
  );
  return (
    <section className="pane h-full" aria-label="Verdict">
      <Tabs
        label="Results"
        selected={tab}
        onSelect={onTab}
        bodyRef={rest.bodyRef}
        tabs={[
          {
            name: 'verdict',
            label: 'Verdict',
            panel: (
              <>
                {result}
                {verdict}
              </>
            ),
          },
          { name: 'run', label: 'Run', panel: run },
          { name: 'submissions', label: 'Submissions', count: submissions.length, panel: list },
        ]}
      />
    </section>
  );
}
