'use client';
/** Sends the workbench's jobs to the judge and follows them: the shown submission and the last run. */
import { submissionStateSchema } from '#contract/job/progress.ts';
import { jobAddresses } from '#contract/job/submit.ts';
import { isUnderWay } from '#ui/job/job.ts';
import type { JobRequest } from '#ui/job/send-job.ts';
import { useJob } from '#ui/job/use-job.ts';
import type { WorkbenchProps } from '../props/workbench-props.ts';
import { replayChoiceOf } from './replay-turn.ts';
import { useShownSubmission } from './use-followed-submission.ts';
import { useMended } from './use-mended.ts';
import type { RunHere } from './use-run-here.ts';
import { useRuns } from './use-runs.ts';
import { useSubmissionList } from './use-submission-list.ts';

export function useJobs(page: WorkbenchProps, runHere: RunHere, isOver: boolean) {
  const submission = useJob({
    address: jobAddresses.submission,
    schema: submissionStateSchema,
    queued: { kind: 'queued' },
    initial: page.shown,
  });
  const runs = useRuns(runHere, isOver);
  useShownSubmission(page, submission.show);
  useMended(page.kata.slug, submission.job.followed, submission.followAgain);
  const submissions = useSubmissionList(page, submission.job.followed);
  return {
    submissions,
    /** Resolves once the server has answered for every job sent. */
    settled: () => Promise.all([submission.settled(), runs.settle()]),
    submission: submission.job,
    isSubmitting: isUnderWay(submission.job),
    submit: (work: JobRequest) => {
      window.history.replaceState(null, '', window.location.pathname);
      void submission.send(work);
    },
    runJob: runs.run,
    /** Null if the last run replays nothing. */
    replayJob: runs.replay,
    isRunning: isUnderWay(runs.run),
    run: (work: JobRequest) => runs.start(work, replayChoiceOf(submission.job.followed, work.source)),
  };
}
