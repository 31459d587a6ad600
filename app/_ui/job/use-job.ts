'use client';
/** Connects a job to the network: a route accepts it, and an event stream reports its progress. */
import { useCallback, useEffect, useReducer, useRef, useState } from 'react';
import type { ZodType } from 'zod';
import { type SubmissionState, submissionStateSchema } from '#contract/job/progress.ts';
import { followStream } from '../browser/event-stream.ts';
import { follow, isUnderWay, type Followed, type Job, type JobEvent, type JobState, type Subject } from './job.ts';
import { sendJob, type JobRequest } from './send-job.ts';

export interface JobWiring<State extends JobState> {
  /** One of `jobAddresses`. */
  address: string;
  schema: ZodType<State>;
  queued: State;
  initial: Followed<State> | null;
  /** Tries the job in this browser first. Resolves to its final state, or to null if the server must take it. */
  here?(request: JobRequest): Promise<State | null>;
}

export function useJob<State extends JobState>(wiring: JobWiring<State>) {
  const [job, dispatch] = useReducer(follow<State>, { followed: wiring.initial, sending: { kind: 'idle' } });
  const sending = useRef<Promise<unknown> | null>(null);
  const [sent, setSent] = useState<JobRequest | null>(null);
  const wires = useRef(wiring);
  const state = useRef(job);
  useEffect(() => {
    wires.current = wiring;
    state.current = job;
  });

  const id = job.followed && job.followed.state.kind !== 'done' ? job.followed.subject.id : null;
  useEffect(() => {
    if (id === null) return;
    return listen(`${wires.current.address}/${id}/events`, wires.current.schema, id, dispatch);
  }, [id]);

  useEffect(() => {
    const online = () => dispatch({ kind: 'online' });
    window.addEventListener('online', online);
    return () => window.removeEventListener('online', online);
  }, []);

  const send = useCallback(async (request: JobRequest): Promise<void> => {
    if (sending.current !== null || isUnderWay(state.current)) return;
    dispatch({ kind: 'sent' });
    setSent(request);
    const answer = await (sending.current = carryOut(wires.current, request));
    sending.current = null;
    if (answer.kind === 'unreachable') return dispatch(answer);
    if (answer.kind === 'refused') return dispatch({ kind: 'unsent', message: answer.message });
    const subject = { id: answer.id, language: request.language, source: request.source, createdAt: Date.now() };
    dispatch({ kind: 'accepted', subject, state: answer.state });
  }, []);

  const show = useCallback(
    (followed: Followed<State>, named: boolean) => dispatch({ kind: 'shown', followed, named }),
    [],
  );
  const followAgain = (id: string): void => dispatch({ kind: 'requeued', id, state: wires.current.queued });
  /** Resolves once no request is on its way. */
  const settled = async (): Promise<void> => void (await sending.current);
  return { job: job as Job<State>, send, sent, show, followAgain, settled };
}

async function carryOut<State extends JobState>({ here, address, queued }: JobWiring<State>, request: JobRequest) {
  const done = here && (await here(request));
  if (done) return { kind: 'accepted', id: '', state: done } as const;
  return { ...(await sendJob(address, request)), state: queued };
}

/** Follows the event stream at `path` until the job is done. Returns a function that stops earlier. */
export function listen<State extends JobState>(
  path: string,
  schema: ZodType<State>,
  id: string,
  dispatch: (event: JobEvent<State>) => void,
): () => void {
  const stop = followStream(path, {
    onState(state) {
      const told = schema.safeParse(state);
      if (!told.success) return;
      dispatch({ kind: 'told', id, state: told.data });
      if (told.data.kind === 'done') stop();
    },
    onConnection: (connection) => dispatch({ kind: 'connection', id, connection }),
  });
  return stop;
}

/**
 * Follows a submission that another page sent, until it is judged. `subject` and `state` are read once: another
 * submission needs another `key`.
 */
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
