/** Which of a kata's stages a learner has started. Both Run and the judge ask. */
import type { Program } from '#contract/judge/judge-session.ts';
import { isSteps, type Steps } from '#grader/check/steps.ts';
import { Crash, type Subject } from './subject.ts';

/** A half-written stage counts as not started, under the title of the part that is `missing`. */
export type Started = boolean | { missing: string };

/** One part of a kata that gives credit on the way. */
export interface WorldStage {
  id: string;
  /** Code is in backticks. */
  title: string;
  /**
   * False while the learner has left this part as the starter had it. Answer false only on evidence that no right
   * program can give. Default, and if it throws a `Crash`: started.
   */
  started?(subject: Subject): Started | Steps<Started>;
}

/**
 * The titles of the stages that are not started, by id. Asking records nothing, and every later execution reseeds the
 * program.
 */
export function* unstartedOf(
  stages: readonly WorldStage[],
  { program, subject, seed }: { program: Program; subject: Subject; seed: number },
): Steps<ReadonlyMap<string, string>> {
  const unstarted = new Map<string, string>();
  for (const stage of stages) {
    if (!stage.started) continue;
    program.reseed(seed);
    try {
      const asked = stage.started(subject);
      const answer = isSteps(asked) ? yield* asked : asked;
      if (answer !== true) unstarted.set(stage.id, answer === false ? stage.title : answer.missing);
    } catch (error) {
      // The stage's own schedules will meet this crash again, and explain it.
      if (!(error instanceof Crash)) throw error;
    }
  }
  return unstarted;
}
