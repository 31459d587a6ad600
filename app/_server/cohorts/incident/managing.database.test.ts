import { expect, it } from 'vitest';
import { ownIncidentsMax } from '#content/course/own-incident-fields.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { choose, selectOptionalCohortIncidents } from './choice.ts';
import { saveOwn, selectOptionalEdited, setWithdrawn } from './own.ts';
import { added, drafted, fields, received, someCohort } from './testing/own-incident.ts';

withServerDatabase();

const published = incidents.map(({ slug }) => slug);
const [first, second, ...others] = published as [string, string, ...string[]];
const storedOf = async (id: string) => (await database().cohort.findUniqueOrThrow({ where: { id } })).incidents;
const logOf = (cohortId: string) =>
  database().change.findMany({
    where: { cohortId, kind: { startsWith: 'incident' } },
    select: { kind: true, detail: true },
    orderBy: { id: 'asc' },
  });

it('a cohort uses every incident until some are unticked, and always at least two', async () => {
  const { cohort, instructor } = await someCohort();
  const save = (tick: string[], untick: string[]) => choose(instructor, { cohort, tick, untick });
  expect(await save([], [second, ...others])).toMatchObject({ message: expect.stringContaining('at least two') });
  await save([], []);
  expect(await storedOf(cohort)).toEqual([]);
  await save([], others);
  expect(await storedOf(cohort)).toEqual([first, second]);
  await save(others, []);
  expect(await storedOf(cohort)).toEqual([]);
  expect(await logOf(cohort)).toMatchObject([
    { detail: { incidents: [first, second] } },
    { detail: { incidents: [] } },
  ]);
});

it('a new incident joins the ticked ones, and a colleague’s older page doesn’t untick it', async () => {
  const place = await someCohort();
  const { cohort, instructor } = place;
  const early = await added(place);
  expect(await storedOf(cohort)).toEqual([]);
  await choose(instructor, { cohort, tick: [], untick: others });
  const late = await added(place, { title: 'Another outage' });
  await choose(instructor, { cohort, tick: [], untick: [first] });
  expect(await storedOf(cohort)).toEqual([early.slug, late.slug, second]);
});

it('adding the same incident twice creates only one', async () => {
  const place = await someCohort();
  const [one, again] = await Promise.all([added(place), added(place)]);
  expect(again).toEqual(one);
  expect(await logOf(place.cohort)).toHaveLength(1);
  await setWithdrawn(place.instructor, one.id, true);
  expect(await added(place)).not.toEqual(one);
});

it('an instructor can neither tick, edit nor withdraw another cohort’s incident', async () => {
  const { id, slug } = await added(await someCohort());
  const { cohort, instructor } = await someCohort();
  expect([
    await choose(instructor, { cohort, tick: [slug], untick: [] }),
    await saveOwn(instructor, { cohort, edited: { id, version: '' }, fields }),
    await setWithdrawn(instructor, id, true),
  ]).toEqual(Array(3).fill({ kind: 'refused', message: 'Incident not found.' }));
});

it('withdrawing keeps the tick, and never leaves learners with fewer than two incidents', async () => {
  const place = await someCohort();
  const { cohort, instructor } = place;
  const { id, slug } = await added(place);
  await choose(instructor, { cohort, tick: [], untick: [second, ...others] });
  expect(await setWithdrawn(instructor, id, true)).toMatchObject({ kind: 'refused' });
  await choose(instructor, { cohort, tick: [second], untick: [] });
  await Promise.all([setWithdrawn(instructor, id, true), setWithdrawn(instructor, id, true)]);
  expect(await storedOf(cohort)).toEqual([slug, first, second]);
  expect(await choose(instructor, { cohort, tick: [], untick: [second] })).toMatchObject({ kind: 'refused' });
  await setWithdrawn(instructor, id, false);
  expect((await logOf(cohort)).map(({ kind }) => kind).slice(3)).toEqual(['incident-withdrawn', 'incident-offered']);
});

it('an edit logs what changed, and asks before it overwrites a colleague’s', async () => {
  const place = await someCohort();
  const { cohort, instructor } = place;
  const { id } = await added(place);
  const { version } = (await selectOptionalEdited(instructor, id))!;
  const save = (version: string, key: string) =>
    saveOwn(instructor, { cohort, edited: { id, version }, fields: { ...fields, key } });
  await save(version, 'Theirs.');
  const conflict = await save(version, 'Mine.');
  if (conflict.kind !== 'changed-elsewhere') throw new Error(conflict.kind);
  await save(conflict.version, 'Mine.\u0000\ud800');
  expect((await selectOptionalEdited(instructor, id))?.fields.key).toBe('Mine.\ufffd\ufffd');
  expect((await logOf(cohort)).at(-1)?.detail).toEqual({ title: fields.title, changed: ['key'] });
});

it('a cohort’s limit holds against two instructors who add at once', async () => {
  const { cohort, instructor } = await someCohort();
  const row = { cohortId: cohort, ...fields, createdAt: new Date() };
  await database().ownIncident.createMany({ data: Array.from({ length: ownIncidentsMax - 1 }, () => row) });
  const add = (title: string) => saveOwn(instructor, { cohort, edited: null, fields: { ...fields, title } });
  const answers = await Promise.all(['One', 'Another'].map(add));
  expect(answers.map(({ kind }) => kind).toSorted()).toEqual(['done', 'refused']);
});

it('the page counts the learners whose points an untick would take away', async () => {
  const one = await someActor();
  const other = await someActor();
  const { cohort, instructor } = await someCohort(one, other);
  const foreign = await added(await someCohort(one));
  for (const slug of [first, first, foreign.slug]) await received(one, await drafted(one, slug));
  await received(other, await drafted(other, first));
  const page = await selectOptionalCohortIncidents(instructor, cohort);
  expect(page?.choices.filter(({ analysedBy }) => analysedBy > 0)).toMatchObject([{ slug: first, analysedBy: 2 }]);
  expect(page?.analysesFromElsewhere).toBe(1);
});
