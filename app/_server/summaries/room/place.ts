/** Where the room lists a learner. Pure. */
import type { OwnExam } from '#content/course/exam.ts';
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import { silentAfterMs } from '#contract/exam/presence.ts';
import { isRecent } from '#contract/teaching/reopening.ts';

export interface Writing {
  kind: 'writing';
  attempt: string;
  deadlineMs: number;
  /** When their browser was last heard from. Null unless that is too long ago. */
  silentMs: number | null;
}

export interface Done {
  kind: 'done';
  attempt: string;
  deadlineMs: number;
  endedMs: number;
  by: 'learner' | 'deadline';
  /** Whether it is recent enough to reopen, and whether they have begun another attempt at the kata since. */
  isRecent: boolean;
  hasPractised: boolean;
}

export type RoomPlace = Writing | Done | { kind: 'not-started' | 'absent' };

/** About the learner's latest sitting. */
export interface SittingFacts {
  /** Its start, its last save or its own browser's last report, whichever is latest. */
  heardMs: number;
  isFinished: boolean;
  hasPractised: boolean;
}

/** An attempt is done once its time is up, even if no worker has ended it yet. */
export function placeOf({ state }: Pick<OwnExam, 'state'>, facts: SittingFacts, nowMs: number): RoomPlace {
  if (!('sitting' in state)) return { kind: state.kind === 'missed' ? 'absent' : 'not-started' };
  const { attempt, deadlineMs } = state.sitting;
  const { heardMs, isFinished, hasPractised } = facts;
  if (state.kind === 'running' && arrivedInTime(new Date(deadlineMs), new Date(nowMs)))
    return { kind: 'writing', attempt, deadlineMs, silentMs: heardMs < nowMs - silentAfterMs ? heardMs : null };
  const endedMs = state.sitting.endedMs ?? deadlineMs;
  const by = isFinished ? 'learner' : 'deadline';
  return { kind: 'done', attempt, deadlineMs, endedMs, by, isRecent: isRecent(endedMs, nowMs), hasPractised };
}
