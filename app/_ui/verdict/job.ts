/**
 * Something handed to the judge and followed until it is done: a submission, or a run. Pure: what arrives goes in, what the page shows comes
 * out. At most one is on its way at a time, and an answer that belongs to an earlier one changes nothing.
 */
import type { Language } from '../../../contract/languages.ts';

/** What was handed in. */
export interface Subject {
  /** A UUID of version 7: what was handed in later has the greater one. */
  id: string;
  language: Language;
  source: string;
  /** Milliseconds since the epoch. */
  createdAt: number;
}

/** What a stream tells of it; `done` carries the outcome. */
export interface JobState {
  kind: 'queued' | 'running' | 'done';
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
    /** It never got there. `reconnected`: the browser has come back online since. */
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
  | { kind: 'connection'; id: string; connection: 'live' | 'lost' }
  /** What the page's address leads to: the one that it names, else the newest that the server knew of as it answered. */
  | { kind: 'shown'; followed: Followed<State>; named: boolean };

export const noJob = { followed: null, sending: { kind: 'idle' } } as const;

/** Whether something is on its way: then nothing else may be sent. */
export const isUnderWay = ({ followed, sending }: Job<JobState>): boolean =>
  sending.kind === 'sending' || (followed !== null && followed.state.kind !== 'done');

/** The next state. Total, and indifferent to what comes late or twice. */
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
    case 'shown':
      return takesPlace(job, event) ? { followed: event.followed, sending: { kind: 'idle' } } : job;
  }
}

/** An answer without a name may be late: something else may have been sent since, and may even be judged. */
function takesPlace(job: Job<JobState>, shown: Extract<JobEvent<JobState>, { kind: 'shown' }>): boolean {
  const [id, inView] = [shown.followed.subject.id, job.followed?.subject.id];
  return shown.named ? id !== inView : !isUnderWay(job) && (inView === undefined || id > inView);
}
