/** How an assignment's written work went: the marks per line and per reviewer, and the common wrong claims. */
import type { Assignment, Course } from '#content/course/course.ts';
import { marksOn, timelyTexts, type TimelyText } from '#content/course/marked.ts';
import type { Measured } from '#content/course/measure.ts';
import { inScope, ofAssignment } from '#content/course/scope.ts';
import type { Choice } from '#content/katas/outage-postmortem/choices.ts';
import { judgeClaim } from '#content/katas/outage-postmortem/claims.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import type { QuestionKey } from '#content/prose/claim-verdicts.ts';
import { sumOfMarks, type Mark } from '#content/prose/rubric.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { listFirstClaims, type MadeClaims } from '#domain/work/writing/incidents.ts';
import { findRubric, rubricOf } from '#domain/writing/rubric-of.ts';
import { selectOptionalOwnKey } from '#server/cohorts/incident/own.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface WrongClaim {
  incident: string;
  /** From 1. */
  question: number;
  choice: Choice;
  why: string;
  /** `learners` made it, `of` those who made claims about this incident. */
  learners: number;
  of: number;
}

export interface Written {
  /** For each rubric line, how many texts got each mark. */
  lines: ({ text: string } & Record<Mark, number>)[];
  /** `mean` is in lines met per text. */
  reviewers: { name: string; texts: number; mean: number }[];
  /** Null for an argument. */
  wrongClaims: WrongClaim[] | null;
}

interface Subject {
  cohortId: string;
  course: Course;
  assignment: Assignment;
}

/** Covers the texts that can earn its points. Null if it asks for none. */
export async function readWritten(
  actor: Actor,
  { cohortId, course, assignment }: Subject,
  learners: readonly Measured[],
): Promise<Written | null> {
  const { kata, supervised } = assignment;
  const kind = assignment.definition.prose;
  if (kind === undefined || supervised) return null;
  const index = course.assignments.indexOf(assignment);
  const texts = learners.flatMap(({ work, grades }) => {
    const scope = { ...grades[index]!, sittings: grades.flatMap(({ exam }) => exam?.attempt ?? []) };
    return timelyTexts(inScope(ofAssignment(work, assignment, course), scope), kind);
  });
  const lines =
    kind === 'argument'
      ? rubricOf({ kind, kata, incident: null }).lines
      : questions.map(({ question }, place) => ({ id: `q${place + 1}`, text: question }));
  const count = (line: string, mark: Mark) => texts.filter(({ marked }) => marksOn(marked)[line] === mark).length;
  const firstIds = texts.map(({ first }) => first.id);
  return {
    lines: lines.map(({ id, text }) => ({
      text,
      met: count(id, 'met'),
      partly: count(id, 'partly'),
      missing: count(id, 'missing'),
    })),
    reviewers: await listReviewers(cohortId, texts, lines.length),
    wrongClaims:
      kind === 'analysis'
        ? await listWrongClaims(actor, kata, await listFirstClaims(asCohort(cohortId), firstIds))
        : null,
  };
}

/** A return may leave lines unmarked, which says nothing about how strict its reviewer is. */
async function listReviewers(
  cohortId: string,
  texts: readonly TimelyText[],
  lines: number,
): Promise<Written['reviewers']> {
  const whole = texts.filter(({ marked }) => Object.keys(marksOn(marked)).length === lines);
  const sums = new Map(whole.map(({ marked }) => [marked!.id, sumOfMarks(marksOn(marked))]));
  const rows = await database().$queryRaw<{ name: string; texts: string[] }[]>`
    select coalesce(a.name, ${erasedName}) as name, array_agg("writingId"::text) as texts
    from (
      select distinct on ("writingId") "writingId", "reviewerId" from "Review"
      where "writingId" = any(${uuids([...sums.keys()])}) and ${cohortId}::uuid = any("cohortIds")
      order by "writingId", "createdAt" desc, id desc
    ) as latest left join "Account" a on a.id = "reviewerId"
    group by a.id order by name, a.id`;
  return rows.map(({ name, texts: ids }) => ({
    name,
    texts: ids.length,
    mean: ids.reduce((sum, id) => sum + sums.get(id)!, 0) / ids.length,
  }));
}

const shownMax = 12;

/** The commonest first. */
async function listWrongClaims(actor: Actor, kata: string, rows: readonly MadeClaims[]): Promise<WrongClaim[]> {
  const found: WrongClaim[] = [];
  for (const [incident, made] of Map.groupBy(rows, (row) => row.incident)) {
    const own = await selectOptionalOwnKey(actor, incident, { earned: false });
    const keys = (own ?? findRubric({ kind: 'analysis', kata, incident }))?.keys;
    if (keys) found.push(...wrongIn(incident, made, keys));
  }
  return found.toSorted((one, other) => other.learners - one.learners).slice(0, shownMax);
}

const wrongIn = (incident: string, made: readonly MadeClaims[], keys: readonly QuestionKey[]): WrongClaim[] =>
  questions.flatMap((question, index) => {
    const wrong = made
      .flatMap(({ claims }) => judgeClaim(question, claims, keys[index]!.claimKey)?.chosen ?? [])
      .filter(({ verdict }) => verdict === 'wrong');
    return [...Map.groupBy(wrong, ({ choice }) => choice)].map(([choice, alike]) => ({
      incident,
      question: index + 1,
      choice,
      why: alike[0]!.why,
      learners: alike.length,
      of: made.length,
    }));
  });
