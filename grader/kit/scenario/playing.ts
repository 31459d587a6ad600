/** Plays one schedule, normally or under observation. */
import type { Origins } from '#contract/judge/judge-session.ts';
import { KataError } from '#contract/judge/suite-link.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Steps } from '#grader/check/steps.ts';
import { inspecting, type Played } from '../world/inspecting.ts';
import { type Log, tallyLog } from '../world/log.ts';
import { type Extent, extents } from '../world/variables.ts';
import type { Outcome, Play } from './scenario.ts';

/**
 * Reseeds the program's virtual randomness and dates, then plays the schedule, so that earlier schedules cannot affect
 * it.
 */
export function playOnce(
  { program, subject }: Played,
  play: Play,
  seed: number,
  log: Log,
  only?: string,
): Steps<Outcome> {
  program.reseed(play.programSeed ?? seed);
  subject.meter.begin();
  return play.attempt(subject, log, only);
}

/** Undefined if a folder kata's own suite fails on this execution. Use it only once the program has failed. */
export function* unlessSuiteFails(playing: Steps<Outcome>): Steps<Outcome | undefined> {
  try {
    return yield* playing;
  } catch (thrown) {
    if (KataError.is(thrown)) return undefined;
    throw thrown;
  }
}

/**
 * Whether an execution of this many events is short enough to observe. Observing takes memory for each message, which a
 * flood does not justify.
 */
export const mayBeObserved = (events: number): boolean => events <= 5_000;

/** Plays a schedule that is too long to observe, only to note the values that arrive changed. */
export function* noteChanges(played: Played, { play, seed }: { play: Play; seed: number }): Steps<void> {
  const playing = unlessSuiteFails(playOnce(played, play, seed, tallyLog(played.subject.meter)));
  yield* inspecting(played, { events: [] }, extents.brief, playing);
}

/**
 * Plays a schedule and records which code did what, when timers are due, console output, and the variables at the last
 * events of `shown`. Use it only for executions that a verdict shows.
 */
export function* playedClosely(
  played: Played,
  { play, seed }: { play: Play; seed: number },
  shown: Trace,
  extent: Extent,
): Steps<{ outcome: Outcome; origins: Origins }> {
  const { subject } = played;
  const origins: Origins = new Map();
  subject.origins = origins;
  const outcome = yield* inspecting(played, shown, extent, playOnce(played, play, seed, tallyLog(subject.meter)));
  subject.origins = null;
  return { outcome, origins };
}
