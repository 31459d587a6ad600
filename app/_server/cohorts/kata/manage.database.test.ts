import { expect, it } from 'vitest';
import { readCourse } from '#domain/course/read-course.ts';
import { removeDemo } from '#domain/erasure/remove-demo.ts';
import { readVersion } from '#domain/kata/read-version.ts';
import { addOwnKata, addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { someEditor } from '../assignment/testing/editor.ts';
import { selectOptionalCohortChanges } from '../change/queries.ts';
import { archiveCohort } from '../cohort/cohorts.ts';
import { copyCohort } from '../cohort/copy-course.ts';
import { deleteKata, showSolutions, withdrawKata } from './manage.ts';
import { selectOptionalFolder, selectOptionalTemplate } from './select-folder.ts';
import { uploadKata } from './testing/upload.ts';

withServerDatabase();

const done = { kind: 'done' };
const refused = (words: string) => ({ kind: 'refused', message: expect.stringContaining(words) as string });

async function someKata() {
  const editor = await someEditor();
  const kata = await addOwnKata(database(), editor.cohort);
  const note = (slug = kata) =>
    database().ruleNote.create({
      data: { cohortId: editor.cohort, kata: slug, rule: 'answered', text: 'Reply.', savedAt: new Date() },
    });
  return { ...editor, kata, note, named: { cohort: editor.cohort, kata } };
}

it('a course sets only its own katas that are fit and not withdrawn', async () => {
  const { cohort, instructor, kata, named, add, change } = await someKata();
  const unchecked = await uploadKata(instructor, cohort, zebraFolder({ slug: 'unchecked' }));
  for (const slug of [(await someKata()).kata, (unchecked as { slug: string }).slug])
    expect(await add(slug, { title: 'Week 1' })).toEqual(refused('Kata not found'));
  expect(await add(kata, { title: 'Week 1' })).toMatchObject(done);
  await withdrawKata(instructor, { ...named, withdrawn: true });
  expect(await add(kata, { title: 'Week 2' })).toEqual(refused('withdrawn'));
  expect(await change(kata, { points: 5 })).toMatchObject(done);
  await withdrawKata(instructor, { ...named, withdrawn: false });
  expect(await add(kata, { title: 'Week 2' })).toMatchObject(done);
});

it('an instructor deletes a kata once nothing sets it, and the log still names it', async () => {
  const { cohort, instructor, kata, named, add, place, read, note } = await someKata();
  await add(kata, { title: 'Week 1' });
  await note();
  expect(await deleteKata(instructor, named)).toEqual(refused('still sets'));
  await place(kata, false);
  expect(await deleteKata(instructor, named)).toMatchObject(done);
  expect((await read()).entries.map((entry) => entry.kata)).not.toContain(kata);
  expect(await database().ruleNote.count({ where: { kata } })).toBe(0);
  expect((await selectOptionalCohortChanges(instructor, cohort))!.page.kataTitles.get(kata)).toBe('Zebra census');
});

it('an attempt or an adjusted grade keeps a kata from deletion', async () => {
  const tried = await someKata();
  const adjusted = await someKata();
  const { id: accountId } = await someActor();
  await someAttempt(database(), accountId, { kata: tried.kata, contract: 1 });
  const grade = { points: 1, outOf: 1, reason: 'Ill.', fraction: 0, createdAt: new Date() };
  await database().adjustment.create({
    data: { cohortId: adjusted.cohort, accountId, assignment: `${adjusted.kata}--2`, ...grade },
  });
  for (const { instructor, named } of [tried, adjusted])
    expect(await deleteKata(instructor, named)).toEqual(refused('Withdraw it instead'));
});

it('nobody changes or downloads a kata through another cohort, and an archived one changes nothing', async () => {
  const { cohort, instructor, kata, named } = await someKata();
  const other = await someEditor();
  expect(await deleteKata(other.instructor, { cohort: other.cohort, kata })).toEqual(refused('Kata not found'));
  expect(await selectOptionalFolder(other.instructor, other.cohort, kata, null)).toBeNull();
  expect(await selectOptionalTemplate(other.instructor, cohort)).toBeNull();
  await archiveCohort(instructor, cohort, true);
  expect(await showSolutions(instructor, { ...named, shown: true })).toEqual(refused('archived'));
  const downloads = await Promise.all(
    [null, '1', '2', 'x'].map((one) => selectOptionalFolder(instructor, cohort, kata, one)),
  );
  expect(downloads.map((file) => file?.name)).toEqual(['zebra-census.zip', 'zebra-census.zip', undefined, undefined]);
  expect((await selectOptionalTemplate(instructor, cohort))?.name).toBe('counter.zip');
});

it('a copy takes each kata’s newest version along, and leaves withdrawn and unchecked katas behind', async () => {
  const { cohort, instructor, kata, named, add, note } = await someKata();
  const newest = zebraFolder({ title: 'Second edition' });
  await addOwnVersion(database(), kata, newest);
  const weakSpots = [{ mutant: 'figure-eight', kind: 'missed' }];
  const solutionCosts = { thrifty: { least: 1, most: 2 } };
  const checked = { weakSpots, solutionCosts, opening: '{"caption":"Zebras meet"}' };
  await database().kataVersion.updateMany({ where: { kata, number: 2 }, data: checked });
  await showSolutions(instructor, { ...named, shown: true });
  const left = await addOwnKata(database(), cohort, zebraFolder({ slug: 'left' }));
  await uploadKata(instructor, cohort, zebraFolder({ slug: 'unchecked' }));
  await add(kata, { title: 'Kept', due: '2086-09-13T23:59' });
  await add(left, { title: 'Left', due: '2086-09-01T23:59' });
  await Promise.all([note(), note(left), withdrawKata(instructor, { cohort, kata: left, withdrawn: true })]);

  const { id } = (await copyCohort(instructor, { source: cohort, name: 'Spring', firstDay: '2087-02-03' })) as {
    id: string;
  };
  const { ownKatas, ruleNotes } = await database().cohort.findUniqueOrThrow({
    where: { id },
    include: { ownKatas: true, ruleNotes: true },
  });
  expect(ownKatas).toMatchObject([
    { name: 'zebra-census', version: 1, showsSolutions: false, listing: { title: 'Second edition' } },
  ]);
  const { slug } = ownKatas[0]!;
  expect(slug).not.toBe(kata);
  expect((await readVersion(database(), slug, 1)).files).toEqual(newest);
  expect(await database().kataVersion.findFirst({ where: { kata: slug } })).toMatchObject(checked);
  expect(ruleNotes).toMatchObject([{ kata: slug }]);
  const own = (await readCourse(database(), id)).assignments.filter(({ definition }) => definition.own);
  expect(own).toMatchObject([{ id: slug, title: 'Kept', due: '2087-02-03T23:59' }]);
});

it('removing the demo removes its katas, and ends real people’s attempts at them', async () => {
  const { cohort, instructor, kata } = await someKata();
  await database().cohort.update({ where: { id: cohort }, data: { demo: true } });
  const { id } = await someAttempt(database(), instructor.id, { kata, contract: 1 });
  await removeDemo(database());
  expect(await database().kataVersion.count({ where: { kata } })).toBe(0);
  expect(await database().attempt.findUnique({ where: { id } })).toMatchObject({ end: 'handed_in' });
});
