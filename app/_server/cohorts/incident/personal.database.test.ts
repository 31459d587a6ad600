// @slow
import { expect, it } from 'vitest';
import { ownIncidentsMax } from '#content/course/own-incident-fields.ts';
import { isPersonalIncident, personalIdOf } from '#content/katas/outage-postmortem/own-incident.ts';
import { workedReport } from '#content/katas/outage-postmortem/worked-analysis.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readGradesUnder } from '#domain/work/standing/grades.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { explain } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectStanding } from '#server/work/standing/testing/own-work.ts';
import { leaveCohort } from '../cohort/members.ts';
import { choose } from './choice.ts';
import { listWithoutPoints } from './for-learner.ts';
import { listPersonal, savePersonal, selectOptionalPersonal } from './personal.ts';
import { added, chosen, drafted, fields, kata, received, reviewed, someCohort } from './testing/own-incident.ts';

withServerDatabase();

const s3 = { slug: 'aws-s3-2017-02-28', url: 'http://aws.amazon.com/message/41926' };
const link = (name: string | number) => `https://wiki.example.test/${name}`;

/** A learner whose sentence is accepted, so that two analyses earn the kata's point. */
async function setUp({ personal }: { personal: boolean }) {
  const learner = await someActor();
  const place = await someCohort(learner);
  const { cohort, instructor } = place;
  await explain(learner, '2020-10-02', instructor);
  await database().writing.updateMany({ where: { accountId: learner.id }, data: { kata } });
  await choose(instructor, { cohort, tick: [], untick: [], personal });
  const analyse = async (slug: string) =>
    reviewed(instructor, await received(learner, await drafted(learner, slug)), 'accepted');
  return { learner, place, analyse, score: () => scoreOf(learner, cohort) };
}

async function scoreOf(learner: Actor, cohort: string) {
  const [grades] = await readGradesUnder(asCohort(cohort), [await readCourse(database(), cohort)]);
  return {
    analyses: (await selectStanding(learner)).requirements[3]!.have,
    points: grades!.learners.get(learner.id)!.grades.find((grade) => grade.kata === kata)!.points,
  };
}

it('a known link leads to its incident, unless the learner may not know that', async () => {
  const learner = await someActor();
  const { slug } = await added(await someCohort(learner));
  expect(await chosen(learner, `${fields.url}/?utm_source=feed`)).toBe(slug);
  expect(await chosen(learner, s3.url)).toBe(s3.slug);
  expect(await listPersonal(learner)).toEqual([]);
  expect(await chosen(await someActor(true))).toSatisfy(isPersonalIncident);
});

it.each([
  ['history#2026-03-04', 'history#2026-07-19'],
  ['history/', 'history/?trackingId=AAAA-111'],
  ['history', 'history'],
])('a learner who has %s decides whether %s is another outage', async (first, second) => {
  const learner = await someActor();
  const resembles = await chosen(learner, link(first));
  const given = { title: 'July', url: link(second) };
  const message = `This looks like “${fields.title}”. Is it the same outage?`;
  expect(await savePersonal(learner, given)).toMatchObject({ message, resembles });
  expect(await listPersonal(learner)).toHaveLength(1);
  await Promise.all([1, 2].map(() => savePersonal(learner, { ...given, separate: true })));
  expect(await listPersonal(learner)).toHaveLength(2);
});

it('nobody can choose the worked example', async () => {
  const learner = await someActor();
  for (const url of [workedReport.url, ...workedReport.otherUrls])
    await expect(chosen(learner, `${url}?utm_source=x`)).rejects.toThrow('worked example');
});

it('simultaneous requests add one link once, and keep to the limit', async () => {
  const learner = await someActor();
  const slugs = await Promise.all([1, 2, 3].map((part) => chosen(learner, link(`same?ref=${part}`))));
  expect(new Set(slugs).size).toBe(1);
  const row = { accountId: learner.id, title: 'Outage', key: '', createdAt: now() };
  await database().ownIncident.createMany({
    data: Array.from({ length: ownIncidentsMax - 2 }, (_, index) => ({ ...row, url: link(index) })),
  });
  await Promise.allSettled(['a', 'b', 'c'].map((name) => chosen(learner, link(name))));
  expect(await listPersonal(learner)).toHaveLength(ownIncidentsMax);
  expect(await chosen(learner, link('same'))).toBe(slugs[0]);
});

it('only its learner corrects it, and the first attempt fixes the link', async () => {
  const learner = await someActor();
  const slug = await chosen(learner, link('tpyo'));
  const edit = async (title: string, url: string, actor = learner) =>
    (await savePersonal(actor, { edited: personalIdOf(slug)!, title, url })).kind;
  expect(await edit('Theirs', link('typo'), await someActor(true))).toBe('refused');
  expect(await edit('Known', s3.url)).toBe('refused');
  expect(await edit('Alike', s3.url.replace('/message', '/de/message'))).toBe('refused');
  expect(await edit('Mended', link('typo'))).toBe('saved');
  await drafted(learner, slug);
  expect(await edit('Mended', link('other'))).toBe('refused');
  expect(await edit('Renamed', link('typo'))).toBe('saved');
  expect(await selectOptionalPersonal(learner, slug)).toMatchObject({ title: 'Renamed', url: link('typo') });
});

it('it earns points only once an instructor has allowed that and confirmed the change', async () => {
  const { learner, place, analyse, score } = await setUp({ personal: false });
  const slug = await chosen(learner);
  expect(await listWithoutPoints(learner, slug)).toEqual([place.cohort]);
  await analyse(slug);
  await analyse(s3.slug);
  const choice = { cohort: place.cohort, tick: [], untick: [], personal: true };
  const asked = await choose(place.instructor, choice);
  if (!('preview' in asked)) throw new Error('The change had no preview.');
  expect(asked.preview.moved).toMatchObject([{ from: 0, to: 1 }]);
  expect(await score()).toEqual({ analyses: 2, points: 0 });

  await choose(place.instructor, { ...choice, confirmation: asked.preview.confirmation });
  expect(await score()).toEqual({ analyses: 2, points: 1 });
  expect(await listWithoutPoints(learner, slug)).toEqual([]);
  const logged = await database().change.findMany({
    where: { cohortId: place.cohort, kind: 'personal-incidents-set' },
  });
  expect(logged).toMatchObject([{ detail: { allowed: true } }]);
});

it.each([true, false])(
  'a link that the cohort sets later counts once (own choices earn points: %s)',
  async (personal) => {
    const { learner, place, analyse, score } = await setUp({ personal });
    await analyse(await chosen(learner));
    expect(await score()).toEqual({ analyses: 1, points: 0 });
    const { id, slug } = await added(place);
    await analyse(slug);
    await database().ownIncident.update({ where: { id }, data: { url: link('moved') } });
    expect(await score()).toEqual({ analyses: 1, points: 0 });
    // A cohort's own incidents count apart even if they share a link, as they always have.
    await analyse((await added(place, { title: 'The second outage on that page' })).slug);
    expect(await score()).toEqual({ analyses: 2, points: 1 });
  },
);

it('a link counts once although the learner only looked at the cohort’s first copy of it', async () => {
  const { learner, place, analyse, score } = await setUp({ personal: true });
  await analyse(await chosen(learner));
  await drafted(learner, (await added(place)).slug);
  await database().attempt.updateMany({
    where: { accountId: learner.id, endedAt: null },
    data: { endedAt: now(), end: 'abandoned' },
  });
  await analyse((await added(place, { title: 'Added again' })).slug);
  expect(await score()).toEqual({ analyses: 1, points: 0 });
});

it('a link counts once for a learner who has left the cohort that set it', async () => {
  const { learner, analyse, score } = await setUp({ personal: true });
  const former = await someCohort(learner);
  const { slug } = await added(former);
  await reviewed(former.instructor, await received(learner, await drafted(learner, slug)), 'accepted');
  await leaveCohort(learner, former.cohort);
  await analyse(await chosen(learner));
  expect(await score()).toEqual({ analyses: 1, points: 0 });
});

it('an instructor’s edit of a link takes nothing away, even at the next attempt', async () => {
  const { learner, place, analyse, score } = await setUp({ personal: true });
  const { id, slug } = await added(place, { url: link('theirs') });
  await analyse(slug);
  await analyse(await chosen(learner));
  await database().ownIncident.update({ where: { id }, data: { url: fields.url } });
  await drafted(learner, slug);
  expect(await score()).toEqual({ analyses: 2, points: 1 });
});

it('a learner’s outage counts apart from the cohort’s on the same page', async () => {
  const { learner, place, analyse, score } = await setUp({ personal: true });
  await analyse(await chosen(learner, link('history#july')));
  await analyse((await added(place, { url: link('history#march') })).slug);
  expect(await score()).toEqual({ analyses: 2, points: 1 });
});

it('a learner keeps two analyses whose links a later version recognises as a listed incident’s', async () => {
  const { learner, analyse, score } = await setUp({ personal: true });
  for (const [index, sameAs] of [null, s3.slug].entries()) {
    const slug = await chosen(learner, link(index));
    await analyse(slug);
    await database().ownIncident.update({ where: { id: personalIdOf(slug)! }, data: { url: s3.url, sameAs } });
  }
  await drafted(learner, s3.slug);
  expect(await score()).toEqual({ analyses: 2, points: 1 });
});

it.each([
  ['post#root-cause', 'post'],
  ['post', 'post?share=1'],
  ['post?id=7#root-cause', 'post?id=7'],
])('a learner’s %s counts once with the %s that their cohort sets later', async (first, second) => {
  const { learner, place, analyse, score } = await setUp({ personal: true });
  await analyse(await chosen(learner, link(first)));
  await analyse((await added(place, { url: link(second) })).slug);
  expect(await score()).toEqual({ analyses: 1, points: 0 });
});

it.each([
  ['adds', 'history'],
  ['adds', 'history#july'],
  ['corrects a link to', 'history'],
  ['corrects a link to', 'history#july'],
])('a learner who %s %s decides that it is not the cohort’s outage on that page', async (verb, path) => {
  const { learner, place, analyse, score } = await setUp({ personal: true });
  const edited = verb === 'adds' ? undefined : personalIdOf(await chosen(learner))!;
  const { slug } = await added(place, { url: link('history') });
  const given = { edited, title: 'July', url: link(path) };
  expect(await savePersonal(learner, given)).toMatchObject({ resembles: slug });
  const saved = await savePersonal(learner, { ...given, separate: true });
  if (saved.kind === 'refused') throw new Error(saved.message);
  await analyse(slug);
  await analyse(saved.slug);
  expect(await score()).toEqual({ analyses: 2, points: 1 });
});

it('a listed report leads to the cohort’s copy of it under any title', async () => {
  const learner = await someActor();
  const { slug } = await added(await someCohort(learner), { title: 'Week 3', url: s3.url });
  expect(await chosen(learner, s3.url)).toBe(slug);
});
