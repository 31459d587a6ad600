/** One JSON object per line, from the parent to a sandbox process and back. Types only: the process loads nothing it need not. */
import type { Replay } from '../../contract/replay.ts';
import type { Limits } from './limits.ts';
import type { Endless, Outcome } from './outcome.ts';
import type { SuiteDescription } from './realm-protocol.ts';

/** What to do with a source: judge it on hidden schedules, or execute the visible scenario once. */
export type Job = { kind: 'grade'; schedules: number; replay?: Replay } | { kind: 'run' };

/** A judge script, sent once to each process; later named by its hash. */
export type LoadRequest = { kind: 'load'; hash: string; code: string; ownRealm: string };
export type JudgeRequest = {
  kind: 'judge';
  hash: string;
  /** The wrapped module. */
  guest: string;
  seed: number;
  limits: Limits;
  job: Job;
};
/** Asks who did not come to an end in that work, which has used up its time before. */
export type EndlessRequest = Omit<JudgeRequest, 'kind'> & { kind: 'find-endless' };
/** Tries the same work in the warm isolate, which retires after `submissionsMax` submissions. */
export type WarmRequest = Omit<JudgeRequest, 'kind'> & { kind: 'judge-warm'; submissionsMax: number };
/** `folder`: made by the parent, for the process to try writing in. */
export type ProbeRequest = { kind: 'probe'; hash: string; folder: string };
export type ChildRequest = LoadRequest | JudgeRequest | WarmRequest | EndlessRequest | ProbeRequest;

export type ChildReply =
  | { kind: 'progress'; schedules: number; of: number }
  | { kind: 'loaded'; description: SuiteDescription }
  | { kind: 'judged'; outcome: Outcome }
  | WarmReply
  | { kind: 'found'; endless?: Endless }
  | { kind: 'probed'; facts: ProbeFacts }
  /** Something of ours went wrong. */
  | { kind: 'failed'; note: string };

export type WarmReply =
  /** `nth`: the submission's place in its isolate, from 1. `shared`: one module instance served all nodes. */
  | { kind: 'judged-warm'; outcome: Outcome; nth: number; shared: boolean }
  /** A fresh isolate has to decide. `ineligible`: nothing ran; `void`: it ran, and neither passed nor failed cleanly. */
  | { kind: 'declined'; reason: 'ineligible' | 'void' };

/** What a process knows about its own walls. */
export interface ProbeFacts {
  environment: string[];
  mayWrite: boolean;
  mayStartProcesses: boolean;
  mayLoadNativeCode: boolean;
  /** Things that should not be there in a hardened realm; empty where it holds. */
  realmHoles: string[];
}
