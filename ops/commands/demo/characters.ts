/**
 * The learners in a demo cohort. Most make progress, some are slow, and a few are stuck, each for a different reason.
 */
import { goodResolverAnalysis } from '#content/katas/outage-postmortem/samples/good-cloudflare-1111-2023-10-04.ts';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { judgeSpotting } from '#content/spotting/judge-spotting.ts';
import { dailyStories } from '#content/spotting/next-stories.ts';
import { findStory } from '#content/spotting/stories/stories.ts';
import { minuteMs } from '#contract/time-units.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { analyse } from './analysis.ts';
import type { Exception } from './course.ts';
import type { DrillStory, ExamStory } from './exam.ts';
import { idAt } from './id-at.ts';
import type { DemoStep } from './learner.ts';
import { solve } from './solving.ts';
import { explanations } from './texts.ts';
import {
  breaksManyRules,
  breaksOneRule,
  failsTwice,
  submitsUnfinished,
  isSilentAfterFailure,
  runsOutOfTime,
  writesElection,
  writesPayments,
} from './trouble.ts';
import { submitText } from './writing.ts';

/**
 * Takes the step, then asks at the line that the last verdict blames. Without an `answer`, the question still waits.
 */
const asking =
  (step: DemoStep, question: string, answer?: string): DemoStep =>
  (learner, at) => {
    step(learner, at);
    const { id: accountId, cohortId, instructorId, rows, random } = learner;
    const { id: submissionId, program, createdAt } = rows.submissions.at(-1)!;
    const lead = leadOf(program.verdict);
    const line = lead?.cause?.line ?? lead?.line ?? 1;
    const askedAt = new Date(createdAt.getTime() + minuteMs);
    const conversationId = idAt(random, askedAt);
    const say = (authorId: string, text: string, saidAt: Date) =>
      rows.comments.push({ id: idAt(random, saidAt), conversationId, authorId, text, createdAt: saidAt });
    const waitingSince = answer === undefined ? askedAt : null;
    rows.conversations.push({ id: conversationId, cohortId, submissionId, line, waitingSince });
    say(accountId, question, askedAt);
    if (answer !== undefined) say(instructorId, answer, new Date(askedAt.getTime() + minuteMs));
  };

const answersMost = 10;

/** An evening with the spotting drill: what is due, and something new. */
const spot: DemoStep = ({ id: accountId, random, rows, spotted }, startedAt) => {
  let at = startedAt.getTime();
  for (const { id } of dailyStories(spotted, at).slice(0, answersMost)) {
    at += random.between(25, 90) * 1000;
    const story = findStory(id)!;
    const [first, ...others] = story.concepts;
    const picked = random.chance(0.7) ? [first, ...others] : [random.pick(story.tempting).id, ...others];
    const { right } = judgeSpotting(story, picked);
    const answeredAt = new Date(at);
    rows.spottings.push({ id: idAt(random, answeredAt), accountId, story: id, picked, right, answeredAt });
    spotted.push({ story: id, right, answeredAt: at });
  }
};

export interface Character {
  /** How many steps of `path` they take. */
  steps: number;
  /** How many days ago they last worked. The default is recently. */
  daysAgo?: number;
  /** What they did last, instead of the next step. */
  last?: DemoStep;
  /** What they are working on now. */
  atWork?: DemoStep;
  joinedDaysAgo?: number;
  /** They joined before work was shared, and were not asked yet. */
  underOldTerms?: boolean;
  pastes?: boolean;
  exception?: Exception;
  drill?: DrillStory;
  /** An absentee has not done the homework on the exam's kata either. */
  exam?: ExamStory;
}

const explain =
  (kata: string): DemoStep =>
  (learner, at) =>
    submitText(learner, { kind: 'explanation', kata, incident: null, attemptId: null }, explanations[kata]!, at);

/** The way to the completion standard. */
export const path: readonly DemoStep[] = [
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
const beforeElection = 5;
const electionPractised = 7;
const beforePayments = 9;
const paymentsPractised = 11;

const gettingOn = (...steps: readonly number[]): Character[] => steps.map((count) => ({ steps: count }));

const examStories: readonly Character[] = [
  { steps: 17, exam: 'extra-time' },
  { steps: 17, exam: 'dead-laptop', drill: 'early' },
  { steps: 17, exam: 'resit', drill: 'late' },
];

const waitsForHelp = asking(
  breaksOneRule,
  'I’ve changed this five times, and the same rule breaks. What am I missing?',
);
const gotHelp = asking(
  breaksManyRules,
  'Each fix breaks another rule. Is this line really where it goes wrong?',
  'It is where it shows. Step through the counterexample, and compare `currentTerm` in memory and on disk at each event.',
);

const joinedLate: Exception = { kind: 'due', kata: 'logical-clocks', dueDaysAgo: -7 };
const passedInPractice: Exception = {
  kind: 'points',
  kata: 'raft-election',
  points: 22.5,
  reason: 'You passed in practice by mistake, and then talked me through your code.',
};

/** Twenty per cohort. Larger cohorts repeat them. */
export const characters: readonly (readonly Character[])[] = [
  [
    ...examStories,
    ...gettingOn(17, 16, 15, 14, 14, 13, 12),
    { steps: beforePayments, daysAgo: 1, last: failsTwice },
    { steps: 8 },
    { steps: 14, underOldTerms: true, exam: 'absent' },
    { steps: 12, pastes: true },
    { steps: 2, joinedDaysAgo: 6, exception: joinedLate, exam: 'absent' },
    { steps: paymentsPractised, atWork: writesPayments },
    { steps: beforeElection, daysAgo: 0, last: waitsForHelp },
    { steps: electionPractised, atWork: runsOutOfTime },
    { steps: beforeElection, atWork: isSilentAfterFailure },
    { steps: 6, daysAgo: 12, exception: passedInPractice },
  ],
  [
    ...examStories,
    ...gettingOn(16, 15, 14, 13, 13, 12, 10, 8, 7),
    { steps: 0, exam: 'absent' },
    { steps: beforePayments, daysAgo: 0, last: failsTwice },
    { steps: electionPractised, atWork: writesElection },
    { steps: 11 },
    { steps: beforeElection, daysAgo: 0, last: gotHelp },
    { steps: beforePayments, daysAgo: 3, last: failsTwice },
    { steps: beforeElection, daysAgo: 0, last: submitsUnfinished },
    { steps: 10, daysAgo: 8 },
  ],
];
