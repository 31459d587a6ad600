'use client';
/** Follows a submission that another page sent, until it is judged. */
import { useEffect, useReducer } from 'react';
import { type SubmissionState, submissionStateSchema } from '#contract/job/progress.ts';
import { follow, type Followed, type Subject } from './job.ts';
import { listen } from './use-job.ts';

/** `subject` and `state` are read once: another submission needs another `key`. */
export function useSubmission(subject: Subject, state: SubmissionState): Followed<SubmissionState> {
  const initial: Followed<SubmissionState> = { subject, state, connection: 'live' };
  const [job, dispatch] = useReducer(follow<SubmissionState>, { followed: initial, sending: { kind: 'idle' } });
  const followed = job.followed ?? initial;
  const awaited = followed.state.kind === 'done' ? null : followed.subject.id;
  useEffect(() => {
    if (awaited === null) return;
    return listen(`/api/submissions/${awaited}/events`, submissionStateSchema, awaited, dispatch);
  }, [awaited]);
  return followed;
}
