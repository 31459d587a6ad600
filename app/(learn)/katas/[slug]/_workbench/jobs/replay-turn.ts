/** Decides what Run replays, and when. Only the server can play a replay, so none is sent in vain. Pure. */
import { addsNoCode } from '#content/attempt/beyond-starter.ts';
import type { RunState, SubmissionState } from '#contract/job/progress.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { showsUnwritten } from '#contract/verdict/lesson.ts';
import type { ReplayChoice } from '#contract/verdict/replay.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import { asLesson, shortfallOf } from '#contract/verdict/steps.ts';
import { type Followed, isUnderWay, type Job } from '#ui/job/job.ts';
import type { JobRequest } from '#ui/job/send-job.ts';

/** The counterexample that the submission's verdict opens with, if it has one. `source` is the code to run. */
export function replayChoiceOf(followed: Followed<SubmissionState> | null, source: string): ReplayChoice | undefined {
  if (followed?.state.kind !== 'done') return undefined;
  // The replay would call a step broken that the learner has yet to try. After gaining several, they may have.
  const { lesson } = followed.state;
  const isUntried = lesson && lesson.passed <= lesson.before + 1 && showsUnwritten(followed.state.verdict, lesson);
  if (isUntried && addsNoCode(source, followed.subject.source, followed.subject.language)) return undefined;
  const verdict = asLesson(followed.state.verdict);
  const choice = {
    submission: followed.subject.id,
    ...(shortfallOf(followed.state.verdict) && { ofStep: true as const }),
  };
  if (verdict.kind === 'crashed') return verdict.counterexample && choice;
  const lead = leadOf(verdict);
  return lead && { ...choice, rule: lead.invariant };
}

/** Null unless the job's last request has its report. */
export const reportOf = ({ followed, sending }: Job<RunState>) =>
  sending.kind === 'idle' && followed?.state.kind === 'done' ? followed.state.report : null;

export interface Replaying {
  /** What the last press of Run wants replayed. */
  wanted: JobRequest | null;
  /** The request that `replay` follows. */
  sent: JobRequest | null;
  run: Job<RunState>;
  replay: Job<RunState>;
}

/** `sent`: the replay's job is the answer to the last press of Run. */
export function replayTurn({ wanted, sent, run, replay }: Replaying): 'none' | 'waiting' | 'due' | 'sent' {
  if (wanted === null) return 'none';
  if (isUnderWay(run)) return 'waiting';
  const report = reportOf(run);
  // Code that does not compile, or never returns, would only end in the same way again.
  if (report?.kind !== 'ran' && report?.kind !== 'crashed') return 'none';
  // A step's check needs less of the program than a run does.
  if (isUnfinished(report) && !wanted.replay?.ofStep) return 'none';
  if (wanted === sent) return 'sent';
  if (isUnderWay(replay)) return 'waiting';
  return sent && playsAlike(wanted, sent) && reportOf(replay)?.kind === 'replayed' ? 'sent' : 'due';
}

const playsAlike = (one: JobRequest, other: JobRequest): boolean =>
  one.source === other.source && one.language === other.language && one.replay?.submission === other.replay?.submission;
