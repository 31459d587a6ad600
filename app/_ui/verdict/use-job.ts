'use client';
/** Connects a job to the network: a server action accepts it, and an event stream reports its progress. */
import { useCallback, useEffect, useReducer, useRef } from 'react';
import type { ZodType } from 'zod';
import { bodyTooLarge, isTooLarge } from '../../../contract/access/body-limits.ts';
import type { Language } from '../../../contract/languages.ts';
import { followStream } from '../event-stream.ts';
import { follow, type Followed, isUnderWay, type Job, type JobEvent, type JobState } from './job.ts';

export interface JobRequest {
  kata: string;
  language: Language;
  source: string;
  /** The attempt that the page believes is open. */
  attempt?: string;
  /** How long the editor has had unsaved changes. */
  unsavedMs?: number;
}
export type Answer = { kind: 'accepted'; id: string } | { kind: 'refused'; message: string };

export interface JobWiring<State extends JobState> {
  send(request: JobRequest): Promise<Answer>;
  /** The path of a job's event stream. */
  eventsPath(id: string): string;
  schema: ZodType<State>;
  queued: State;
  initial: Followed<State> | null;
}

export function useJob<State extends JobState>(wiring: JobWiring<State>) {
  const [job, dispatch] = useReducer(follow<State>, { followed: wiring.initial, sending: { kind: 'idle' } });
  const busy = useRef(false);
  const wires = useRef(wiring);
  const state = useRef(job);
  useEffect(() => {
    wires.current = wiring;
    state.current = job;
  });

  const id = job.followed && job.followed.state.kind !== 'done' ? job.followed.subject.id : null;
  useEffect(() => {
    if (id === null) return;
    return listen(wires.current.eventsPath(id), wires.current.schema, id, dispatch);
  }, [id]);

  useEffect(() => {
    const online = () => dispatch({ kind: 'online' });
    window.addEventListener('online', online);
    return () => window.removeEventListener('online', online);
  }, []);

  const send = useCallback(async (request: JobRequest): Promise<void> => {
    if (busy.current || isUnderWay(state.current)) return;
    busy.current = true;
    dispatch({ kind: 'sent' });
    try {
      const answer = await wires.current.send(request);
      if (answer.kind === 'refused') return dispatch({ kind: 'unsent', message: answer.message });
      const subject = { id: answer.id, language: request.language, source: request.source, createdAt: Date.now() };
      dispatch({ kind: 'accepted', subject, state: wires.current.queued });
    } catch (error) {
      dispatch(isTooLarge(error) ? { kind: 'unsent', message: bodyTooLarge } : { kind: 'unreachable' });
    } finally {
      busy.current = false;
    }
  }, []);

  const show = useCallback(
    (followed: Followed<State>, named: boolean) => dispatch({ kind: 'shown', followed, named }),
    [],
  );
  return { job: job as Job<State>, send, show };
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
