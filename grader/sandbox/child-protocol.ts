/**
 * Messages between the parent and a sandbox process, one JSON object per line. It imports only types, so that the
 * process loads no extra code.
 */
import type { Crash, Exploration, LocatedSteps } from '#contract/judge/judge-session.ts';
import type { AdmittedProgram } from './admitted-program.ts';
import type { JudgeScript } from './bundle.ts';
import type { Limits } from './limits.ts';
import type { Endless, Outcome } from './outcome.ts';
import type { SuiteDescription } from './realm-protocol.ts';

/** A message as one line. Node's readline also ends a line at U+2028 and U+2029, which JSON leaves unescaped. */
export const asLine = (message: ChildRequest | ChildReply): string =>
  `${JSON.stringify(message).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')}\n`;

/** What to do with a source: judge it on hidden schedules, or execute the visible scenario once. */
export type Job = ({ kind: 'grade'; checksSteps?: boolean } & Exploration) | { kind: 'run' };

/** A judge script, sent once to each process; later named by its hash. */
type LoadRequest = { kind: 'load' } & JudgeScript;
export type JudgeRequest = {
  kind: 'judge';
  hash: string;
  program: AdmittedProgram;
  seed: number;
  limits: Limits;
  job: Job;
  /** Asks for `turn` replies, to tell whether a folder kata's suite is what exceeds a limit. */
  tellsTurns?: true;
  room?: Room;
};
/** What the isolate's heap gains for the judge's records: see processes/records-room.ts. */
export interface Room {
  heapMib: number;
}
/** Asks which function never returned in a job that has already run out of time. Its first `finished` schedules did. */
export type EndlessRequest = Omit<JudgeRequest, 'kind'> & { kind: 'find-endless'; finished: number };
/** Tries the job in the warm isolate, which retires after `submissionsMax` submissions. */
export type WarmRequest = Omit<JudgeRequest, 'kind'> & { kind: 'judge-warm'; submissionsMax: number };
/** The parent creates `folder`, and the process tries to write in it. */
type ProbeRequest = { kind: 'probe'; hash: string; folder: string };
export type ChildRequest = LoadRequest | JudgeRequest | WarmRequest | EndlessRequest | ProbeRequest;

export type ChildReply =
  | { kind: 'progress'; schedules: number; of: number }
  /**
   * The job has got on, so the time limit for one execution starts again. The counts are all of the job's so far.
   * `suiteMs` is the CPU time in a folder kata's suite, which does not count against the submission's total.
   */
  | { kind: 'pulse'; events: number; executions: number; suiteMs: number }
  /** A folder kata's search has finished this many schedules, so the finder of endless loops need not watch them. */
  | { kind: 'finished'; schedules: number }
  /** The judge's records have grown to this many MiB in one execution. Small ones are not reported. */
  | { kind: 'records'; mib: number }
  /** A folder kata's suite begins or ends a call. */
  | { kind: 'turn'; isSuites: boolean }
  /**
   * The verdict if the job ends abruptly from here on: see cut-short.ts. With `steps` it is final, and a step's check
   * begins. Only the first of those replies has the `outcome`. With `isWhole`, that lacks only its step's sample.
   */
  | { kind: 'settled'; steps?: LocatedSteps; outcome?: Outcome; isWhole?: true }
  | { kind: 'loaded'; description: SuiteDescription }
  | { kind: 'judged'; outcome: Outcome }
  | WarmReply
  | { kind: 'found'; endless?: Endless | Crash }
  | { kind: 'probed'; facts: ProbeFacts }
  /** Our own code failed. */
  | { kind: 'failed'; note: string };

export type WarmReply =
  /** `nth`: the submission's place in its isolate, from 1. `shared`: one module instance served all nodes. */
  | { kind: 'judged-warm'; outcome: Outcome; nth: number; shared: boolean }
  /**
   * A fresh isolate has to decide. `ineligible`: nothing ran; `void`: it ran, and neither passed nor failed cleanly.
   */
  | { kind: 'declined'; reason: 'ineligible' | 'void' };

/** What a process knows about its own walls. */
export interface ProbeFacts {
  environment: string[];
  mayWrite: boolean;
  mayStartProcesses: boolean;
  mayLoadNativeCode: boolean;
  /** Things that a hardened realm should not have. Empty if it is sound. */
  realmHoles: string[];
}
