import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { laterKatas } from '#content/reserved-slugs.ts';
import { failedAt } from '#contract/testing/verdicts.ts';
import { withClock } from '#domain/clock.ts';
import { secretWord, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { clientOf } from './testing/client.ts';
import { someCourse } from './testing/own-course.ts';

withServerDatabase();

const name = 'zebra-census';

it('a learner submits to an own kata by its slug or its name, and gets the version that judged', async () => {
  const { slug, set, submit, ask, all } = await someCourse();
  await set();
  expect(await all('/katas')).toContainEqual(expect.objectContaining({ slug, name, required: false }));
  expect((await submit({ kata: 'none' })).body.error.message).toContain(name);
  const idempotencyKey = randomUUID();
  const { said, body } = await submit({ kata: name, idempotencyKey });
  expect([said, (await submit({ kata: slug, idempotencyKey })).body]).toEqual(['202', body]);

  const verdict = { ...failedAt(1, ['harm']), kata: slug, version: 1 };
  await database().submission.update({ where: { id: body.id }, data: { state: 'done', verdict } });
  expect((await ask(`/submissions?kata=${name}`)).body.items).toMatchObject([{ id: body.id, kata: slug }]);
  expect((await ask(`/submissions/${body.id}`)).body.verdict).toEqual(verdict);
});

it('an instructor tries a kata by its name before setting it', async () => {
  const { instructor } = await someCourse();
  expect((await (await clientOf(instructor, 'practise')).submit({ kata: name })).said).toBe('202');
});

it('a name means neither of two usable katas, and never hides a reserved slug', async () => {
  const one = await someCourse();
  const other = await someCourse();
  await database().membership.create({
    data: { cohortId: other.cohortId, accountId: one.learner.id, role: 'learner' },
  });
  await one.set();
  expect((await one.submit({ kata: name })).said).toBe('202');
  await other.set();
  for (const kata of [name, 'none']) {
    const { message } = (await one.submit({ kata })).body.error;
    expect([message.includes(one.slug), message.includes(other.slug)]).toEqual([true, true]);
  }
  const shadow = await someCourse(zebraFolder({ slug: 'logical-clocks' }));
  await shadow.set();
  expect((await shadow.ask(`/submissions/${(await shadow.submit()).body.id}`)).body.kata).toBe('logical-clocks');
});

it('an own kata keeps its name if we later ship a kata of that name', async () => {
  const kata = laterKatas[0]!.slug;
  const { slug, set, submit, ask } = await someCourse(zebraFolder({ slug: kata }));
  const judgedAs = async () => (await ask(`/submissions/${(await submit({ kata })).body.id}`)).body.kata;
  expect(await judgedAs()).toBe(kata);
  await set();
  expect(await judgedAs()).toBe(slug);
  expect((await ask(`/submissions?kata=${kata}`)).body.items).toMatchObject([{ kata: slug }]);
  expect((await submit({ kata: 'none' })).body.error.message).not.toContain(slug);
});

it.each(laterKatas)('a learner reaches our $slug by its qualified name, beside an own one', async ({ slug }) => {
  const { set, submit, ask } = await someCourse(zebraFolder({ slug }));
  await set();
  const kata = `dojo--${slug}`;
  const { id } = (await submit({ kata })).body;
  expect((await ask(`/submissions?kata=${kata}`)).body.items).toMatchObject([{ id, kata: slug }]);
  expect((await submit({ kata: 'none' })).body.error.message.split(/[,.:] ?/)).toEqual(
    expect.arrayContaining([kata, slug]),
  );
});

it('the API tells a learner nothing about a kata that is unset, unopened or in an unstarted exam', async () => {
  const { cohortId, slug, set, submit, ask } = await someCourse();
  const answers = (kata: string) =>
    withClock(examMinute(5), async () => {
      const paths = ['/katas?limit=200', `/katas?cursor=${kata}`, '/standing', `/submissions?kata=${kata}`];
      return JSON.stringify([(await submit({ kata })).body, ...(await Promise.all(paths.map((path) => ask(path))))]);
    });
  for (const change of [
    async () => {},
    () => set('2026-03-02T10:00'),
    () => storeExam(cohortId, { kata: slug, number: 2, title: 'Midterm' }),
  ]) {
    await change();
    const ofNone = await answers('own-000000000000');
    expect([await answers(slug), await answers(name)]).toEqual([ofNone, ofNone]);
    expect(ofNone).not.toMatch(secretWord);
    expect(ofNone).not.toContain(slug);
  }
});

it('the API says why a kata has closed, and no longer offers it', async () => {
  const { cohortId, learner, slug, submit, all } = await someCourse();
  await storeExam(cohortId, { kata: slug, title: 'Midterm' });
  await storeSitting(learner, cohortId, { kata: slug, contract: 1, endedAt: examMinute(10), end: 'handed_in' });
  await withClock(examMinute(15), async () => {
    expect((await submit({ kata: name })).body.error).toEqual({
      code: 'locked',
      message: 'This kata is closed until your instructor releases the exam.',
    });
    expect(JSON.stringify([await all('/katas'), (await submit({ kata: 'none' })).body])).not.toMatch(secretWord);
  });
});

it('a withdrawn kata takes work for an open practice attempt, but opens no other', async () => {
  const { slug, set, submit, member } = await someCourse();
  await set();
  await submit({ kata: slug });
  await database().ownKata.update({ where: { slug }, data: { withdrawnAt: new Date() } });
  const late = await clientOf(await member('Late'), 'practise');
  expect([(await submit({ kata: slug })).said, (await late.submit({ kata: slug })).said]).toEqual([
    '202',
    '409 locked',
  ]);
});
