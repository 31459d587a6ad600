/** Test steps for a cohort with an incident of its own, whose every text holds a marker. */
import { ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { someAnalysis } from '#content/katas/outage-postmortem/testing/some-analysis.ts';
import { now } from '#domain/clock.ts';
import { makeCohort } from '#server/cohorts/cohort/cohorts.ts';
import { joinCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { saved, started } from '#server/testing/attempt.ts';
import { someActor } from '#server/testing/database.ts';
import { end } from '#server/work/attempt/requests.ts';
import { recordReview } from '#server/work/review/record-review.ts';
import { saveOwn } from '../own.ts';
import { savePersonal } from '../personal.ts';

export const kata = 'outage-postmortem';
export const marker = 'zanzibar';
export const quotation = `nobody watched the ${marker} queue`;
export const fields = {
  title: `The ${marker} outage`,
  url: `https://wiki.example.test/${marker}`,
  text: `For nine hours, ${quotation}.`,
  key: `The ${marker} detector was too slow.`,
};
export const allMet = Object.fromEntries([1, 2, 3, 4, 5, 6].map((line) => [`q${line}`, 'met']));

/** A cohort of these learners. Its instructor is no operator. Like an upgraded cohort, it has no stored assignments. */
export async function someCohort(...learners: Actor[]): Promise<{ cohort: string; instructor: Actor }> {
  const instructor = await someActor();
  const made = await makeCohort({ ...instructor, operator: true }, 'Platform team');
  if (made.kind === 'refused') throw new Error(made.message);
  await database().assignment.deleteMany({ where: { cohortId: made.id } });
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: made.id } });
  for (const learner of learners) await joinCohort(learner, joinCode);
  return { cohort: made.id, instructor };
}

/** Adds an incident to a cohort. Throws if that is refused. */
export async function added({ cohort, instructor }: { cohort: string; instructor: Actor }, over: object = {}) {
  const answer = await saveOwn(instructor, { cohort, edited: null, fields: { ...fields, ...over } });
  if (answer.kind !== 'done') throw new Error(JSON.stringify(answer));
  return { id: answer.id, slug: ownSlug(answer.id) };
}

/** Gives a link as a learner, and returns the slug that it leads to. Throws if that is refused. */
export async function chosen(learner: Actor, url = fields.url): Promise<string> {
  const answer = await savePersonal(learner, { title: fields.title, url });
  if (answer.kind === 'refused') throw new Error(answer.message);
  return answer.slug;
}

export const analysisOf = (incident: string) => ({ ...someAnalysis(incident), quotation });

/** Starts a timed attempt, saves a complete analysis, and returns the attempt's id. */
export async function drafted(learner: Actor, incident: string): Promise<string> {
  const { id } = await started(learner, 'timed', now(), { kata, incident });
  await saved(learner, id, now(), { language: null, source: '', prose: analysisOf(incident) });
  return id;
}

/** Returns the writing's id. Throws if nothing was submitted. */
export async function received(learner: Actor, attempt: string): Promise<string> {
  const ended = await end(learner, { attempt, as: 'handed-in' });
  if (ended.kind !== 'ended' || ended.writing === null) throw new Error(JSON.stringify(ended));
  return ended.writing;
}

export const reviewed = (instructor: Actor, writing: string, outcome: 'accepted' | 'returned') =>
  recordReview(instructor, {
    writing,
    marks: outcome === 'accepted' ? allMet : { ...allMet, q1: 'missing' },
    remarks: [],
    reasons: `See ${marker}.`,
    seen: null,
  });
