/** A cohort's wins in Break it, by level and by learner. It reads them afresh, in a fixed number of queries. */
import { countWon, type LevelScore } from '#content/standing/level-scores.ts';
import { listSharing, type ManagedCohort, type SharingLearner } from '#server/cohorts/cohort/managed.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listLevels, type KataLevels } from './queries.ts';
import { listScores } from './wins.ts';

/** `access` is the instructor's own. */
export interface KataWins extends Omit<KataLevels, 'levels'> {
  /** `wonBy` and `atPar` count learners. A win under par is at par too. */
  levels: (Omit<LevelScore, 'best'> & { wonBy: number; atPar: number })[];
}

export interface CohortWins {
  /** How many learners share their work. Nobody else's wins are counted. */
  sharing: number;
  katas: KataWins[];
  /** By name. `won` counts levels, in the order of `katas`. */
  winners: (SharingLearner & { won: number[] })[];
}

export async function selectCohortWins(actor: Actor, cohort: ManagedCohort): Promise<CohortWins> {
  const [learners, own] = await Promise.all([listSharing(cohort), listLevels(actor)]);
  const scores = await listScores(learners.map(({ id }) => id));
  const katas = own.map((kata, place) => ({
    ...kata,
    levels: kata.levels.map(({ number, title, par }) => {
      const bests = [...scores.values()].flatMap((one) => one[place]!.levels[number - 1]!.best ?? []);
      return { number, title, par, wonBy: bests.length, atPar: bests.filter((best) => best <= par).length };
    }),
  }));
  const winners = learners
    .map((learner) => ({ ...learner, won: scores.get(learner.id)!.map(({ levels }) => countWon(levels)) }))
    .filter(({ won }) => won.some((count) => count > 0));
  return { sharing: learners.length, katas, winners };
}
