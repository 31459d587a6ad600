/**
 * The learners in a demo cohort. Most make progress, some are slow, and a few are stuck, each for a different reason.
 */
import { goodResolverAnalysis } from '#content/katas/outage-postmortem/samples/good-cloudflare-1111-2023-10-04.ts';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { analyse } from './analysis.ts';
import type { Step } from './learner.ts';
import { asking } from './questions.ts';
import { solve } from './solving.ts';
import { spot } from './spotting.ts';
import { explanations } from './texts.ts';
import {
  breaksManyRules,
  breaksOneRule,
  failsTwice,
  handsInUnfinished,
  isSilentAfterFailure,
  runsOutOfTime,
  writesElection,
  writesPayments,
} from './trouble.ts';
import { handInText } from './writing.ts';

export interface Character {
  /** How many steps of `path` they take. */
  steps: number;
  /** How many days ago they last worked. The default is recently. */
  daysAgo?: number;
  /** What they did last, instead of the next step. */
  last?: Step;
  /** What they are working on now. */
  atWork?: Step;
  joinedDaysAgo?: number;
  /** They joined before work was shared, and were not asked yet. */
  underOldTerms?: boolean;
  pastes?: boolean;
}

const explain =
  (kata: string): Step =>
  (learner, at) =>
    handInText(learner, { kind: 'explanation', kata, incident: null, attemptId: null }, explanations[kata]!, at);

/** The way to the completion standard. */
export const path: readonly Step[] = [
  solve('logical-clocks', 'practice', 3),
  spot,
  solve('logical-clocks', 'timed', 2),
  solve('logical-clocks', 'from-memory', 1),
  explain('logical-clocks'),
  solve('raft-election', 'practice', 4),
  spot,
  solve('raft-election', 'timed', 3),
  explain('raft-election'),
  solve('idempotent-payments', 'practice', 3),
  spot,
  solve('idempotent-payments', 'timed', 2),
  explain('idempotent-payments'),
  analyse(goodGithubAnalysis.incident),
  analyse(goodResolverAnalysis.incident),
  explain('outage-postmortem'),
  spot,
];
const [beforeElection, electionPractised, beforePayments, paymentsPractised] = [5, 7, 9, 11];

const gettingOn = (...steps: readonly number[]): Character[] => steps.map((count) => ({ steps: count }));

const waitsForHelp = asking(
  breaksOneRule,
  'I’ve changed this five times, and the same rule breaks. What am I missing?',
);
const gotHelp = asking(
  breaksManyRules,
  'Each fix breaks another rule. Is this line really where it goes wrong?',
  'It is where it shows. Step through the counterexample, and compare `currentTerm` in memory and on disk at each event.',
);

/** Twenty per cohort. Larger cohorts repeat them. */
export const characters: readonly (readonly Character[])[] = [
  [
    ...gettingOn(17, 17, 17, 17, 16, 15, 14, 14, 13, 12, 9, 8),
    { steps: 14, underOldTerms: true },
    { steps: 12, pastes: true },
    { steps: 2, joinedDaysAgo: 6 },
    { steps: paymentsPractised, atWork: writesPayments },
    { steps: beforeElection, daysAgo: 0, last: waitsForHelp },
    { steps: electionPractised, atWork: runsOutOfTime },
    { steps: beforeElection, atWork: isSilentAfterFailure },
    { steps: 6, daysAgo: 12 },
  ],
  [
    ...gettingOn(17, 17, 17, 16, 15, 14, 13, 13, 12, 10, 8, 7),
    { steps: 0 },
    { steps: beforePayments, daysAgo: 0, last: failsTwice },
    { steps: electionPractised, atWork: writesElection },
    { steps: 11 },
    { steps: beforeElection, daysAgo: 0, last: gotHelp },
    { steps: beforePayments, daysAgo: 3, last: failsTwice },
    { steps: beforeElection, daysAgo: 0, last: handsInUnfinished },
    { steps: 10, daysAgo: 8 },
  ],
];
