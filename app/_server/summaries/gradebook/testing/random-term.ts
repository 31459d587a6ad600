/** Two learners in two cohorts, and the things that they and their instructors do at random, as the pages would. */
import { findKata } from '#content/catalogue.ts';
import type { WallDates } from '#content/course/course.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { now } from '#domain/clock.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Prisma, Writing } from '#prisma/generated/client.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { copyCohort } from '#server/cohorts/cohort/copy-course.ts';
import { dismissMember, joinCohort, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { analysisOf, someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { undo } from '#server/summaries/adjustment/adjust.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { removeWindow, setWindow, type WindowChanged } from '#server/summaries/other-window/windows.ts';
import { saved, started } from '#server/testing/attempt.ts';
import { someActor } from '#server/testing/database.ts';
import { failure, judged, pass } from '#server/testing/stored-work.ts';
import { end } from '#server/work/attempt/requests.ts';
import { recordReview, recordSelfAssessment } from '#server/work/review/record-review.ts';
import { receiveExplanation, receiveRevision } from '#server/work/writing/standalone-texts.ts';
import { regradeWith } from './regraded-work.ts';

export interface Class {
  id: string;
  name: string;
  joinCode: string;
  instructor: Actor;
}

export const termDay = '2026-03-02';

const wallAt = (minute: number, day = termDay): string => `${day}T10:0${minute}`;

export async function copyOf(source: Pick<Class, 'id' | 'instructor'>, name: string, firstDay: string): Promise<Class> {
  const made = await copyCohort(source.instructor, { source: source.id, name, firstDay });
  if (made.kind === 'refused') throw new Error(made.message);
  const { id, joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: made.id } });
  return { id, name, joinCode, instructor: source.instructor };
}

/**
 * Both cohorts set the kata twice. In one, the first assignment has the earlier rules, and `partial` says whether stages
 * earn shares. The other is a copy of last term's course, in which they always do. In each, one assignment has no clock,
 * and in one, late work earns a percentage.
 */
export async function openTerm(kata: string, partial: boolean): Promise<{ learners: Actor[]; cohorts: Class[] }> {
  const learners = [await someActor(), await someActor()];
  const cohortWith = async (name: string, create: Prisma.AssignmentCreateWithoutCohortInput[]): Promise<Class> => {
    const { cohort: id, instructor } = await someCohort();
    const { joinCode } = await database().cohort.update({ where: { id }, data: { name, assignments: { create } } });
    return { id, name, joinCode, instructor };
  };
  const again = { kata, number: 2, title: 'Again', points: 10 };
  const upgraded = await cohortWith('Upgraded', [
    { kata, points: 20, partial, due: wallAt(4) },
    { ...again, partial, timed: false, latePercent: 50, opens: wallAt(1), due: wallAt(2), closes: wallAt(7) },
  ]);
  const then = (minute: number): string => wallAt(minute, '2025-10-06');
  const lastTerm = await cohortWith('Last term', [
    { kata, title: 'First', points: 20, partial: true, timed: false, opens: then(0), due: then(1), closes: then(3) },
    { ...again, partial: true, latePercent: 30, opens: then(4), due: then(5), closes: then(8) },
  ]);
  const cohorts = [upgraded, await copyOf(lastTerm, 'Copied', termDay)];
  for (const { joinCode } of cohorts) for (const learner of learners) await joinCohort(learner, joinCode);
  return { learners, cohorts };
}

interface Turn {
  random: Random;
  kata: string;
  learner: Actor;
  cohort: Class;
}

/** Names the learner in one of the two assignments. */
const keyOf = ({ random, kata, learner, cohort }: Turn) => ({
  cohort: cohort.id,
  assignment: random.pick([kata, `${kata}--2`]),
  for: { account: learner.id },
});

/** An extension, and windows that are wider, earlier and later than the usual ones. */
const otherDates: readonly (Pick<WallDates, 'due'> & Partial<WallDates>)[] = [
  { due: wallAt(9) },
  { opens: wallAt(0), due: null, closes: wallAt(9) },
  { opens: wallAt(0), due: wallAt(1), closes: wallAt(1) },
  { opens: wallAt(7), due: wallAt(8) },
];

async function confirming(request: (confirmation?: string) => Promise<WindowChanged>): Promise<WindowChanged> {
  const answer = await request();
  return 'preview' in answer ? request(answer.preview.confirmation) : answer;
}

/** The site may refuse any of them. */
const acts = {
  submit,
  finish,
  write,
  review,
  assess,
  adjust(turn) {
    const typed = { assignment: keyOf(turn).assignment, points: turn.random.pick(['0', '7,5', '9.99', null, null]) };
    return adjustAs(turn.cohort.instructor, turn.cohort.id, [turn.learner], typed);
  },
  async undo(turn) {
    const rows = await database().adjustment.findMany({ where: { accountId: turn.learner.id } });
    return undo(turn.cohort.instructor, { ...keyOf(turn), adjustments: rows.map(({ id }) => id) });
  },
  setDates(turn) {
    const given = { ...keyOf(turn), opens: null, closes: null, ...turn.random.pick(otherDates) };
    return confirming((confirmation) => setWindow(turn.cohort.instructor, { ...given, confirmation }));
  },
  removeDates(turn) {
    const key = keyOf(turn);
    return confirming((confirmation) => removeWindow(turn.cohort.instructor, { ...key, confirmation }));
  },
  regradeGains: (turn) => regrade(turn, 'gains'),
  regradeBoth: (turn) => regrade(turn, 'both'),
  leave: ({ learner, cohort }) => leaveCohort(learner, cohort.id),
  dismiss: ({ learner, cohort }) => dismissMember(cohort.instructor, cohort.id, learner.id),
  rejoin: ({ learner, cohort }) => joinCohort(learner, cohort.joinCode),
  archive: ({ cohort }) => archiveCohort(cohort.instructor, cohort.id, true),
  restore: ({ cohort }) => archiveCohort(cohort.instructor, cohort.id, false),
} satisfies Record<string, (turn: Turn) => Promise<unknown>>;

export type Act = keyof typeof acts;

/** An act that freezes a grade is rarer than its undoing, so that most turns can move points. */
const weights: Record<Act, number> = {
  submit: 12,
  finish: 9,
  write: 7,
  review: 14,
  assess: 1,
  adjust: 2,
  undo: 6,
  setDates: 5,
  removeDates: 2,
  regradeGains: 2,
  regradeBoth: 2,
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
  const mode = random.chance(0.25) ? 'practice' : repeated ? 'from-memory' : 'timed';
  const incident = stages ? undefined : random.pick(['github-2018-10-21', 'roblox-2021-10-28', 'gitlab-2017-01-31']);
  const { id } = await started(learner, mode, now(), { kata, incident });
  const attempt = await database().attempt.findUniqueOrThrow({ where: { id } });
  if (prose)
    await saved(learner, id, now(), { language: null, source: '', prose: proseOf({ ...attempt, kind: prose }) });
  if (stages === undefined) return;
  const verdict = someVerdict(random, kata);
  await judged(
    attempt,
    0,
    { ...verdict, ...(attempt.mode === 'from_memory' && { part: 'process' }) },
    { createdAt: now() },
  );
}

/** Half of them pass. */
export function someVerdict(random: Random, kata: string): Verdict {
  const stages = findKata(kata)!.stages!;
  const held = random.below(stages.length);
  const results = stages.map((id, index) => ({ id, title: id, outcome: index < held ? 'held' : 'broken' }) as const);
  return random.chance(0.5) ? pass : { ...failure, stages: results };
}

/** Gives each of the learner's whole submissions a new verdict in one assignment. */
async function regrade(turn: Turn, apply: 'gains' | 'both'): Promise<void> {
  const { random, kata, learner, cohort } = turn;
  const { archivedAt } = await database().cohort.findUniqueOrThrow({ where: { id: cohort.id } });
  const where = { accountId: learner.id, kata, judgedPart: null, state: 'done' } as const;
  const submissions = await database().submission.findMany({ where, orderBy: { createdAt: 'asc' } });
  if (archivedAt || submissions.length === 0) return;
  const verdicts = Object.fromEntries(submissions.map(({ id }) => [id, someVerdict(random, kata)]));
  await regradeWith({ cohortId: cohort.id, assignment: keyOf(turn).assignment, kata }, verdicts, apply);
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
  return { ...analysis, answers: analysis.answers.map((answer) => `${answer} ${now().getTime()}`) };
}

/** Writes the sentence, and answers every return. */
async function write({ kata, learner }: Turn): Promise<void> {
  await receiveExplanation(learner, { kata, ...proseOf({ kind: 'explanation', incident: null }) });
  const where = { accountId: learner.id, reviews: { some: { outcome: 'returned' } } } as const;
  for (const text of await database().writing.findMany({ where, orderBy: { id: 'asc' } }))
    await receiveRevision(learner, { writing: text.id, prose: proseOf(text) });
}

/** One of the learner's texts, mostly an unreviewed latest version, with full marks. Null if they have written none. */
async function marked({ random, learner }: Turn) {
  const texts = await database().writing.findMany({
    where: { accountId: learner.id },
    distinct: random.chance(0.8) ? ['kind', 'attemptId'] : undefined,
    include: { reviews: { orderBy: { createdAt: 'asc' } } },
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
  });
  if (texts.length === 0) return null;
  const waiting = texts.filter(({ reviews }) => reviews.length === 0);
  const text = random.pick(waiting.length > 0 && random.chance(0.6) ? waiting : texts);
  const first = text.reviews.length % 2 === 0 ? 'met' : 'partly';
  const marks = Object.fromEntries(rubricOf(text).lines.map(({ id }, index) => [id, index === 0 ? first : 'met']));
  return { writing: text.id, marks, seen: text.reviews.at(-1)?.id ?? null };
}

async function review(turn: Turn): Promise<void> {
  const isReturned = !turn.random.chance(0.65);
  const text = await marked(turn);
  if (text === null) return;
  const marks = { ...text.marks, ...(isReturned && { [Object.keys(text.marks).at(-1)!]: 'missing' }) };
  await recordReview(turn.cohort.instructor, { ...text, marks, remarks: [], reasons: 'Say why.' });
}

async function assess(turn: Turn): Promise<void> {
  const text = await marked(turn);
  if (text) await recordSelfAssessment(turn.learner, text);
}
