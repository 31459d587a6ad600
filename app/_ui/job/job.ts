/**
 * The state of a job, a submission or a run, from sending it until it is done. A pure reducer turns events into what
 * the page shows. At most one job is in progress at a time, and answers about an earlier one change nothing.
 */
import type { Language } from '#contract/language/languages.ts';

/** The code that was sent. */
export interface Subject {
  /** A version 7 UUID, so a later job has a greater id. Empty for a run that this browser played. */
  id: string;
  language: Language;
  source: string;
  /** Milliseconds since the epoch. */
  createdAt: number;
}

/** What the event stream reports. `done` carries the outcome. */
export interface JobState {
  kind: 'queued' | 'running' | 'done';
  /** Set while it waits for a worker that has this language. */
  lacks?: Language | undefined;
}

export interface Followed<State extends JobState> {
  subject: Subject;
  state: State;
  /** Whether the event stream is open, as far as this browser knows. */
  connection: 'live' | 'lost';
}

export interface Job<State extends JobState> {
  followed: Followed<State> | null;
  sending:
    | { kind: 'idle' }
    | { kind: 'sending' }
    /** The server refused it. */
    | { kind: 'unsent'; message: string }
    /** It never reached the server. `reconnected` means that the browser has come back online since. */
    | { kind: 'unreachable' }
    | { kind: 'reconnected' };
}

export type JobEvent<State extends JobState> =
  | { kind: 'sent' }
  | { kind: 'accepted'; subject: Subject; state: State }
  | { kind: 'unsent'; message: string }
  | { kind: 'unreachable' }
  | { kind: 'online' }
  | { kind: 'told'; id: string; state: State }
  /** A job that was done has gone back to the judge. */
  | { kind: 'requeued'; id: string; state: State }
  | { kind: 'connection'; id: string; connection: 'live' | 'lost' }
  /** The job that the page's address names, or else the newest that the server knew of when it answered. */
  | { kind: 'shown'; followed: Followed<State>; named: boolean };

/**
 * Whether a job is in progress. Nothing else may be sent until it is done. One that lacks a worker does not count: it
 * could keep a learner from submitting in another language until their time is up.
 */
export const isUnderWay = ({ followed, sending }: Job<JobState>): boolean =>
  sending.kind === 'sending' || (followed !== null && followed.state.kind !== 'done' && !followed.state.lacks);

/** Returns the next state. It accepts any event, and ignores late and repeated ones. */
export function follow<State extends JobState>(job: Job<State>, event: JobEvent<State>): Job<State> {
  const { followed } = job;
  switch (event.kind) {
    case 'sent':
      return isUnderWay(job) ? job : { ...job, sending: { kind: 'sending' } };
    case 'accepted':
      return {
        followed: { subject: event.subject, state: event.state, connection: 'live' },
        sending: { kind: 'idle' },
      };
    case 'unsent':
      return { ...job, sending: { kind: 'unsent', message: event.message } };
    case 'unreachable':
      return { ...job, sending: { kind: 'unreachable' } };
    case 'online':
      // It isn't sent again by itself: the learner may have edited the code since.
      return job.sending.kind === 'unreachable' ? { ...job, sending: { kind: 'reconnected' } } : job;
    case 'told':
      if (followed?.subject.id !== event.id || followed.state.kind === 'done') return job;
      return { ...job, followed: { ...followed, state: event.state, connection: 'live' } };
    case 'connection':
      if (followed?.subject.id !== event.id || followed.connection === event.connection) return job;
      return { ...job, followed: { ...followed, connection: event.connection } };
    case 'requeued':
      return job.followed?.subject.id === event.id
        ? { ...job, followed: { ...job.followed, state: event.state } }
        : job;
    case 'shown':
      return takesPlace(job, event) ? { followed: event.followed, sending: { kind: 'idle' } } : job;
  }
}

/** An unnamed answer may be stale: another job may have been sent since, and may even be done. */
function takesPlace(job: Job<JobState>, shown: Extract<JobEvent<JobState>, { kind: 'shown' }>): boolean {
  const { id, createdAt } = shown.followed.subject;
  const inView = job.followed?.subject;
  if (id === inView?.id) return false;
  // An attempt's end gives all its submissions one time, and the server picks among them.
  return (
    shown.named || (!isUnderWay(job) && (inView === undefined || id > inView.id || createdAt === inView.createdAt))
  );
}
