/** Two learners in two cohorts, and the things that they and their instructors do at random, as the pages would. */
import { findKata } from '#content/catalogue.ts';
import { now } from '#domain/clock.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Writing } from '#prisma/generated/client.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { dismissMember, joinCohort, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { analysisOf, someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { undo } from '#server/summaries/adjustment/undo.ts';
import { saved, started } from '#server/testing/attempt.ts';
import { someActor } from '#server/testing/database.ts';
import { failure, judged, pass } from '#server/testing/stored-work.ts';
import { end } from '#server/work/attempt/end.ts';
import { recordReview, recordSelfAssessment } from '#server/work/review/record-review.ts';
import { receiveExplanation, receiveRevision } from '#server/work/writing/submit.ts';

export interface Class {
  id: string;
  name: string;
  joinCode: string;
  instructor: Actor;
}

/** Both cohorts set the kata for 20 points, and the second gives partial credit. */
export async function openTerm(kata: string, due: string): Promise<{ learners: Actor[]; cohorts: Class[] }> {
  const learners = [await someActor(), await someActor()];
  const cohorts: Class[] = [];
  for (const partial of [false, true]) {
    const { cohort: id, instructor } = await someCohort(...learners);
    const name = partial ? 'By stages' : 'All or nothing';
    const assignments = { create: { kata, points: 20, partial, due } };
    const { joinCode } = await database().cohort.update({ where: { id }, data: { name, assignments } });
    cohorts.push({ id, name, joinCode, instructor });
  }
  return { learners, cohorts };
}

interface Turn {
  random: Random;
  kata: string;
  learner: Actor;
  cohort: Class;
}

/** The site may refuse any of them. */
const acts = {
  submit,
  finish,
  write,
  review,
  assess,
  adjust: ({ random, kata, learner, cohort }) => {
    const typed = random.pick([{ points: '0' }, { points: '7,5' }, { points: '19.99' }, { due: '2099-01-01T12:00' }]);
    return adjustAs(cohort.instructor, cohort.id, [learner], { kata, ...typed });
  },
  async undo({ kata, learner, cohort }) {
    const rows = await database().adjustment.findMany({ where: { accountId: learner.id } });
    return undo(cohort.instructor, { cohort: cohort.id, kata, adjustments: rows.map(({ id }) => id) });
  },
  leave: ({ learner, cohort }) => leaveCohort(learner, cohort.id),
  dismiss: ({ learner, cohort }) => dismissMember(cohort.instructor, cohort.id, learner.id),
  rejoin: ({ learner, cohort }) => joinCohort(learner, cohort.joinCode),
  archive: ({ cohort }) => archiveCohort(cohort.instructor, cohort.id, true),
  restore: ({ cohort }) => archiveCohort(cohort.instructor, cohort.id, false),
} satisfies Record<string, (turn: Turn) => Promise<unknown>>;

export type Act = keyof typeof acts;

/** An act that freezes a grade is rarer than its undoing, so that most turns can move points. */
const weights: Record<Act, number> = {
  submit: 9,
  finish: 7,
  write: 7,
  review: 16,
  assess: 1,
  adjust: 2,
  undo: 5,
  leave: 2,
  dismiss: 1,
  rejoin: 7,
  archive: 1,
  restore: 4,
};
const lots = Object.entries(weights).flatMap(([act, weight]) => Array<Act>(weight).fill(act as Act));

export async function takeTurn(turn: Turn): Promise<Act> {
  // A term passes in seconds here.
  await database().rateLimit.deleteMany();
  const act = turn.random.pick(lots);
  await acts[act](turn);
  return act;
}

/** Works in the open attempt, or starts one. */
async function submit({ random, kata, learner }: Turn): Promise<void> {
  const { stages, prose } = findKata(kata)!;
  const repeated = kata === 'logical-clocks' && random.chance(0.5);
  const mode = random.chance(0.1) ? 'practice' : repeated ? 'from-memory' : 'timed';
  const incident = stages ? undefined : random.pick(['github-2018-10-21', 'roblox-2021-10-28', 'gitlab-2017-01-31']);
  const { id } = await started(learner, mode, now(), { kata, incident });
  const attempt = await database().attempt.findUniqueOrThrow({ where: { id } });
  if (prose)
    await saved(learner, id, now(), { language: null, source: '', prose: proseOf({ ...attempt, kind: prose }) });
  if (stages === undefined) return;
  const held = random.below(stages.length);
  const results = stages.map(
    (stage, index) => ({ id: stage, title: stage, outcome: index < held ? 'held' : 'broken' }) as const,
  );
  const verdict = random.chance(0.5) ? pass : { ...failure, stages: results };
  await judged(
    attempt,
    0,
    { ...verdict, ...(attempt.mode === 'from_memory' && { part: 'process' }) },
    { createdAt: now() },
  );
}

async function finish({ random, learner }: Turn): Promise<void> {
  const attempt = await database().attempt.findFirst({ where: { accountId: learner.id, endedAt: null } });
  if (attempt) await end(learner, { attempt: attempt.id, as: random.chance(0.25) ? 'abandoned' : 'handed-in' });
}

/** Differs from every earlier version. */
function proseOf({ kind, incident }: Pick<Writing, 'kind' | 'incident'>): object {
  const sentence = `Any two majorities share a node, as version ${now().getTime()} says.`;
  if (kind === 'explanation') return { sentence };
  if (kind === 'argument') return { argument: `${sentence} `.repeat(6) };
  const analysis = analysisOf(incident!);
  return { ...analysis, answers: analysis.answers.map((answer) => `${answer} ${sentence}`) };
}

/** Writes the sentence, and answers every return. */
async function write({ kata, learner }: Turn): Promise<void> {
  await receiveExplanation(learner, { kata, ...proseOf({ kind: 'explanation', incident: null }) });
  const where = { accountId: learner.id, reviews: { some: { outcome: 'returned' } } } as const;
  for (const text of await database().writing.findMany({ where, orderBy: { id: 'asc' } }))
    await receiveRevision(learner, { writing: text.id, prose: proseOf(text) });
}

/** One of the learner's texts, mostly in its latest version, with full marks. Null if they have written none. */
async function marked({ random, learner }: Turn) {
  const texts = await database().writing.findMany({
    where: { accountId: learner.id },
    distinct: random.chance(0.8) ? ['kind', 'attemptId'] : undefined,
    include: { reviews: { orderBy: { createdAt: 'asc' } } },
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
  });
  if (texts.length === 0) return null;
  const text = random.pick(texts);
  const marks = Object.fromEntries(rubricOf(text).lines.map(({ id }) => [id, 'met']));
  return { writing: text.id, marks, seen: text.reviews.at(-1)?.id ?? null };
}

async function review(turn: Turn): Promise<void> {
  const outcome = turn.random.chance(0.65) ? 'accepted' : 'returned';
  const text = await marked(turn);
  if (text) await recordReview(turn.cohort.instructor, { ...text, outcome, remarks: [], reasons: 'Say why.' });
}

async function assess(turn: Turn): Promise<void> {
  const text = await marked(turn);
  if (text) await recordSelfAssessment(turn.learner, text);
}
