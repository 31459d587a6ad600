'use client';
/** Sends the workbench's jobs to the judge and follows them: the shown submission and the last run. */
import { runStateSchema, submissionStateSchema } from '#contract/job/progress.ts';
import { jobAddresses } from '#contract/job/submit.ts';
import { isUnderWay } from '#ui/job/job.ts';
import type { JobRequest } from '#ui/job/send-job.ts';
import { useJob } from '#ui/job/use-job.ts';
import type { WorkbenchProps } from '../props/workbench-props.ts';
import { useShownSubmission } from './use-followed-submission.ts';
import type { RunHere } from './use-run-here.ts';
import { useSubmissionList } from './use-submission-list.ts';

export function useJobs(page: WorkbenchProps, runHere: RunHere) {
  const submission = useJob({
    address: jobAddresses.submission,
    schema: submissionStateSchema,
    queued: { kind: 'queued', ahead: 0 },
    initial: page.shown,
  });
  const run = useJob({
    address: jobAddresses.run,
    schema: runStateSchema,
    queued: { kind: 'queued', ahead: 0 },
    initial: null,
    here: runHere,
  });
  useShownSubmission(page, submission.show);
  const submissions = useSubmissionList(page, submission.job.followed);
  return {
    submissions,
    /** Resolves once the server has answered for every job sent. */
    settled: () => Promise.all([submission.settled(), run.settled()]),
    submission: submission.job,
    isSubmitting: isUnderWay(submission.job),
    submit: (work: JobRequest) => {
      window.history.replaceState(null, '', window.location.pathname);
      void submission.send(work);
    },
    runJob: run.job,
    isRunning: isUnderWay(run.job),
    run: (work: JobRequest) => void run.send(work),
  };
}
