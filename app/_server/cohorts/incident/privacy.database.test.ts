// @slow
/**
 * Plants a marker in an incident's title, link, text and key, and in the work on it, and searches what outsiders get.
 */
import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { ownIdOf, ownSlug, personalIdOf, personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { now } from '#domain/clock.ts';
import { visibilityOfAttempt, visibilityOfWriting } from '#domain/work/access/visibility.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import { listHistory } from '#domain/work/history/attempts.ts';
import { listWaiting, tallyWaiting } from '#domain/work/writing/queue.ts';
import { listWritings } from '#domain/work/writing/versions.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listAtWork, selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { selectOptionalExport } from '#server/summaries/export/select-export.ts';
import { selectGradebook } from '#server/summaries/gradebook/select-gradebook.ts';
import { selectLearnerSheet } from '#server/summaries/learner/sheet.ts';
import { exportOwnData } from '#server/summaries/own-data/download.ts';
import { makeRecord, selectSharedRecord } from '#server/summaries/record/records.ts';
import { started } from '#server/testing/attempt.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalTimeline } from '#server/testing/history.ts';
import { start } from '#server/work/attempt/requests.ts';
import { answerDraftText } from '#server/work/draft/requests.ts';
import { isStored, quotedIn, verbatimOf } from '#server/work/publication/queries.ts';
import { earlierVersions } from '#server/work/review/testing/classroom.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { receiveRevision } from '#server/work/writing/standalone-texts.ts';
import { selectOptionalCohortChanges } from '../change/queries.ts';
import { archiveCohort } from '../cohort/cohorts.ts';
import { selectOptionalPlace } from '../cohort/learner-place.ts';
import { joinCohort, leaveCohort } from '../cohort/members.ts';
import { selectOptionalCohortIncidents } from './choice.ts';
import { listOffers, selectOptionalShown } from './for-learner.ts';
import { selectOptionalEdited } from './own.ts';
import { selectOptionalPersonalLink } from './personal.ts';
import {
  added,
  analysisOf,
  chosen,
  drafted,
  fields,
  received,
  kata,
  marker,
  quotation,
  reviewed,
  someCohort,
} from './testing/own-incident.ts';
import { selectIncidentTitles } from './titles.ts';

withServerDatabase();

/** A learner in two cohorts. They have revised an analysis of an added incident, and now practise on a published one. */
async function setUp(kind: 'own' | 'personal' = 'own') {
  const learner = await someActor();
  const owning = await someCohort(learner);
  const other = await someCohort(learner);
  const slug = kind === 'own' ? (await added(owning)).slug : await chosen(learner);
  const id = ownIdOf(slug) ?? personalIdOf(slug)!;
  const attempt = await drafted(learner, slug);
  const first = await received(learner, attempt);
  await reviewed(owning.instructor, first, 'returned');
  const again = await receiveRevision(learner, { writing: first, prose: analysisOf(slug), revision: 0 });
  if (again.kind !== 'accepted') throw new Error(again.kind);
  const practice = await started(learner, 'practice', now(), { kata, incident: 'github-2018-10-21' });
  return { learner, owning, other, id, slug, attempt, practice: practice.id, first, writing: again.id };
}

type Scene = Awaited<ReturnType<typeof setUp>>;

const textOf = (body: ReadableStream<Uint8Array> | undefined): Promise<string> => new Response(body).text();

/** What an actor gets by naming the incident. */
const aboutIncident = async (actor: Actor, id: string) => ({
  titles: await selectIncidentTitles(actor),
  page: await selectOptionalShown(actor, ownSlug(id)),
  form: await selectOptionalEdited(actor, id),
  stored: await isStored(actor, ownSlug(id)),
  guess: await verbatimOf(actor, ownSlug(id), quotation),
});

/** The data behind every page, route and file about the learner, by name. */
async function everythingFor(actor: Actor, cohort: string, scene: Scene): Promise<Record<string, unknown>> {
  const { learner, attempt, writing } = scene;
  const route = async (id: string, query = '') =>
    (await answerDraftText(sessionFor(actor), id, new Request(`http://127.0.0.1/${query}`))).text();
  const file = async (name: string) => textOf((await selectOptionalExport(actor, cohort, name))?.body);
  const place = await selectOptionalPlace(actor, cohort, learner.id);
  return {
    ...(await aboutIncident(actor, scene.id)),
    personalPage: await selectOptionalShown(actor, personalSlug(scene.id)),
    link: await selectOptionalPersonalLink(actor, scene.slug),
    offers: await listOffers(actor),
    choices: await selectOptionalCohortIncidents(actor, cohort),
    log: await selectOptionalCohortChanges(actor, cohort),
    board: [await selectOptionalBoard(actor, cohort), await listAtWork(actor, cohort)],
    sheet: place && (await selectLearnerSheet(actor, place)),
    files: [await file('matrix.csv'), await file('attempts.json'), await file('submissions.csv')],
    gradebook: await selectGradebook(actor, cohort),
    queue: [await listWaiting(asViewer(actor)), await tallyWaiting(asViewer(actor))],
    writings: await listWritings(asViewer(actor), { owner: learner.id }),
    writing: await selectOptionalWriting(actor, writing),
    earlier: await earlierVersions(actor, { id: writing }),
    subject: await visibilityOfAttempt(asViewer(actor), attempt),
    timeline: await selectOptionalTimeline(actor, attempt, { measure: () => ({ added: 0, removed: 0 }) }),
    draft: await selectOptionalDraft(asViewer(actor), attempt, 1),
    newestDraft: await route(attempt),
    firstDraft: await route(attempt, '?revision=1'),
    laterPractice: await route(scene.practice),
  };
}

const marked = (found: Record<string, unknown>): string[] =>
  Object.keys(found).filter((name) => JSON.stringify(found[name]).includes(marker));

it('a cohort’s instructor sees the text of its own incident', async () => {
  const scene = await setUp();
  expect(marked(await everythingFor(scene.owning.instructor, scene.owning.cohort, scene))).toEqual([
    'titles',
    'page',
    'form',
    'choices',
    'log',
    'sheet',
    'writings',
    'writing',
    'earlier',
    'timeline',
    'draft',
    'newestDraft',
    'firstDraft',
  ]);
});

it('the learner’s other instructor learns only that the analysis exists, and its state', async () => {
  const scene = await setUp();
  const { instructor, cohort } = scene.other;
  const found = await everythingFor(instructor, cohort, scene);
  expect(marked(found)).toEqual([]);
  expect(found['queue']).toEqual([[], []]);
  expect(JSON.stringify(found['sheet'])).toContain(scene.writing);
  expect((await visibilityOfWriting(asViewer(instructor), scene.writing)).kind).toBe('withheld');
  expect((await visibilityOfAttempt(asViewer(instructor), scene.attempt)).kind).toBe('withheld');
  expect((await visibilityOfAttempt(asViewer(instructor), scene.practice)).kind).not.toBe('withheld');
  expect(await reviewed(instructor, scene.writing, 'accepted')).toMatchObject({ message: 'Written work not found.' });
});

it('an instructor who learns in the incident’s cohort reads its report, but no key or other analysis', async () => {
  const scene = await setUp();
  const { instructor, cohort } = scene.other;
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: scene.owning.cohort } });
  await joinCohort(instructor, joinCode);
  const found = await everythingFor(instructor, cohort, scene);
  expect(marked(found)).toEqual(['titles', 'page']);
  expect(JSON.stringify(found)).not.toContain(fields.key);
});

it('a stranger who knows the slug gets the same answers as for one that doesn’t exist', async () => {
  const scene = await setUp();
  const stranger = await someActor();
  const answers = async (id: string) => [
    await aboutIncident(stranger, id),
    await start(stranger, { kata, mode: 'timed', incident: ownSlug(id) }),
  ];
  expect(await answers(scene.id)).toEqual(await answers(randomUUID()));
  expect(marked(await everythingFor(stranger, scene.owning.cohort, scene))).toEqual([]);
  expect((await visibilityOfWriting(asViewer(stranger), scene.writing)).kind).toBe('unknown');
});

it.each(['has left', 'was in an archived cohort'])('a learner who %s keeps only their own work', async (how) => {
  const scene = await setUp();
  const { learner, owning } = scene;
  await reviewed(owning.instructor, scene.writing, 'accepted');
  await (how === 'has left'
    ? leaveCohort(learner, owning.cohort)
    : archiveCohort(owning.instructor, owning.cohort, true));
  const data = await exportOwnData(learner);
  const download = data.kind === 'file' ? await textOf(data.body) : '';
  const found = [
    await everythingFor(learner, owning.cohort, scene),
    await listHistory(asViewer(learner), {}),
    download,
  ];
  expect(download).toContain(quotation);
  for (const secret of Object.values(fields)) expect(JSON.stringify(found)).not.toContain(secret);
});

it('a record of completion counts the analysis, and holds only the incident’s slug', async () => {
  const learner = await someActor();
  await completeAlone(learner);
  await database().review.deleteMany({ where: { writing: { accountId: learner.id, incident: 'github-2018-10-21' } } });
  const owning = await someCohort(learner);
  const { slug } = await added(owning);
  await reviewed(owning.instructor, await received(learner, await drafted(learner, slug)), 'accepted');
  const made = await makeRecord(learner);
  if (made.kind === 'refused') throw new Error(made.message);
  const stored = await database().completionRecord.findUnique({ where: { token: made.token } });
  const shared = await selectSharedRecord(made.token, 'there');
  expect(shared).toMatchObject({ kind: 'valid', record: { holds: true } });
  expect(JSON.stringify(shared)).toContain(slug);
  expect(marked({ stored, shared })).toEqual([]);
});

it('all of a learner’s reviewers get a personal incident’s title and link, even without a quotation', async () => {
  const scene = await setUp('personal');
  const { instructor, cohort } = scene.other;
  const seen = marked(await everythingFor(instructor, cohort, scene));
  expect(seen.join(' ')).toBe('titles link sheet writings writing earlier timeline draft newestDraft firstDraft');
  expect(await selectIncidentTitles(instructor)).toEqual({ [scene.slug]: `Own choice: ${fields.title}` });
  const { text } = (await selectOptionalWriting(instructor, scene.writing))!;
  if (text.kind === 'analysis') text.analysis.quotation = '';
  expect(await quotedIn(instructor, { text, incident: scene.slug })).toMatchObject({ report: fields.url });
});

it('neither an operator nor a classmate reads or starts a personal incident', async () => {
  // An operator knows the cohorts' incidents of earlier tests, which have the same marker.
  await database().ownIncident.deleteMany();
  const scene = await setUp('personal');
  const classmate = await someActor();
  const operator = await someActor(true);
  const { cohort } = await someCohort(scene.learner, classmate);
  for (const actor of [classmate, operator]) {
    expect(marked(await everythingFor(actor, cohort, scene))).toEqual([]);
    expect(await start(actor, { kata, mode: 'timed', incident: scene.slug })).toMatchObject({ kind: 'refused' });
  }
  expect((await visibilityOfWriting(asViewer(operator), scene.writing)).kind).toBe('withheld');
});

it('a cohort knows only the personal incidents that a member worked on, and none once it is archived', async () => {
  const { learner, owning, slug } = await setUp('personal');
  const known = async () => Object.keys(await selectIncidentTitles(owning.instructor));
  const later = await chosen(learner, 'https://wiki.example.test/later');
  expect(await known()).toEqual([slug]);
  await leaveCohort(learner, owning.cohort);
  await received(learner, await drafted(learner, later));
  expect(await known()).toEqual([slug]);
  await archiveCohort(owning.instructor, owning.cohort, true);
  expect(await known()).toEqual([]);
});

it('a learner’s download names their personal incidents', async () => {
  const learner = await someActor();
  const incident = await chosen(learner);
  const data = await exportOwnData(learner);
  expect(data.kind === 'file' && JSON.parse(await textOf(data.body))).toMatchObject({
    personalIncidents: [{ incident, title: fields.title, url: fields.url }],
  });
});
