/**
 * Spares a session the directed schedules whose execution it has already judged. A suite must try a fault at the sixth
 * call too, but for a program that makes three calls, that schedule is the same as the one for the fifth.
 */
import type { Outcome, Play, Repeats } from './scenario/scenario.ts';

type Judged = ReturnType<Repeats<unknown, unknown>['testFrom']> & {
  /** The index of its stage if it broke a rule. The same breach in another stage is news. */
  brokenStage: number | undefined;
};

export interface RepeatSheet {
  note(play: Play, outcome: Outcome): void;
  isRepeat(play: Play): boolean;
}

export function repeatSheet(stageOf: (play: Play) => number): RepeatSheet {
  const byKey = new Map<string, Judged[]>();
  const byPlay = new Map<Play, Judged[]>();

  /** The judged executions that have this schedule's key. */
  function judgedLike(play: Play, repeats: Repeats<unknown, unknown>): Judged[] {
    const known = byPlay.get(play);
    if (known) return known;
    const key = repeats.keyOf(play.schedule);
    const judged = byKey.get(key) ?? [];
    byKey.set(key, judged);
    byPlay.set(play, judged);
    return judged;
  }

  return {
    note(play, outcome) {
      const { repeats } = play.plan;
      if (!repeats || outcome.kind !== 'played') return;
      const brokenStage = outcome.findings.size > 0 ? stageOf(play) : undefined;
      judgedLike(play, repeats).push({ ...repeats.testFrom(outcome.observed), brokenStage });
    },
    isRepeat(play) {
      const { repeats } = play.plan;
      const isOriginal = (one: Judged): boolean =>
        one.isRepeatedBy(play.schedule) && (one.brokenStage === undefined || one.brokenStage === stageOf(play));
      // In a sweep, the original is usually a close neighbour.
      return repeats !== undefined && judgedLike(play, repeats).findLast(isOriginal) !== undefined;
    },
  };
}
