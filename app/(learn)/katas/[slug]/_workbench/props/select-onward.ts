/** Where the workbench leads after a pass, or once an attempt has ended. Server only. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { marksReachedBy } from '#content/standing/family-marks.ts';
import { nextStepOf } from '#content/standing/next-step.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import { listMistakes } from '#domain/work/submission/mistakes.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { accessToSolutions } from '#server/work/solution/policy.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { argumentSentence, reachedSentence } from './result.ts';

export interface Onward {
  /** The marks and the requirement that the newest attempt has reached; null if there are none. */
  achieved: string | null;
  /** How many mistakes the learner beat on the way to its pass. Zero once it has ended, because only its note says so. */
  beaten: number;
  /** Why its pass does not count, if its argument is the reason. */
  shortfall: string | null;
  /** Null if the next step is on this very page. */
  step: NextBestStep | null;
  /** Whether a pass has opened the page after it, with any solutions that the kata offers. */
  solutions: boolean;
}

/** Null before the first attempt, and while the newest one is open without a pass: most refreshes need none of this. */
export async function selectOnward(actor: Actor, kata: Kata, newest: AttemptRow | undefined): Promise<Onward | null> {
  if (newest === undefined || (newest.state.kind !== 'ended' && newest.passed === null)) return null;
  const [progress, places, hidings] = await Promise.all([
    selectProgress(actor),
    listOwnMemberships(actor.id),
    listHidings(asViewer(actor)),
  ]);
  const { read, standing, katas } = progress;
  const access = accessToSolutions(newest.kata, read, places, hidings);
  const solutions = access.kind === 'shown' && access.pass !== null;
  const step = nextStepOf(progress, solutions ? newest.kata : undefined);
  const reached = marksReachedBy(newest.id, read.work, kata, katas);
  return {
    achieved: reachedSentence(reached, standing.requirements, newest.id),
    beaten: newest.state.kind === 'open' ? (await listMistakes(asViewer(actor), newest.id, read.work)).length : 0,
    shortfall: argumentSentence(standing.requirements, newest.id),
    step: step.kind === 'begin' && step.kata === newest.kata ? null : step,
    solutions,
  };
}
