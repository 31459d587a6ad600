'use client';
/** Sends the workbench's jobs to the judge and follows them: the shown submission and the last run. */
import { runStateSchema, submissionStateSchema } from '../../../../contract/progress.ts';
import { isUnderWay } from '../../../_ui/verdict/job.ts';
import { useRefresh } from '../../../_ui/use-refresh.ts';
import { useJob, type Answer, type JobRequest } from '../../../_ui/verdict/use-job.ts';
import type { ShownSubmission } from './select-shown.ts';
import { useListRefresh, useShownSubmission } from './use-followed-submission.ts';

export interface JobActions {
  submit(work: JobRequest): Promise<Answer>;
  run(work: JobRequest): Promise<Answer>;
}

interface JobSettings {
  shown: ShownSubmission | null;
  /** Whether the URL names the shown submission. */
  named: boolean;
  actions: JobActions;
}

export function useJobs({ shown, named, actions }: JobSettings) {
  const { refresh } = useRefresh();
  const submission = useJob({
    send: actions.submit,
    eventsPath: (id) => `/api/submissions/${id}/events`,
    schema: submissionStateSchema,
    queued: { kind: 'queued', ahead: 0 },
    initial: shown,
  });
  const run = useJob({
    send: actions.run,
    eventsPath: (id) => `/api/runs/${id}/events`,
    schema: runStateSchema,
    queued: { kind: 'queued', ahead: 0 },
    initial: null,
  });
  useShownSubmission({ shown, named }, submission.show);
  useListRefresh(submission.job.followed, refresh);
  return {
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
