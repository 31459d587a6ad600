import { expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { addPicturedVersion, secretWord, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { someCourse } from './testing/own-course.ts';

withServerDatabase();

const path = '/katas/zebra-census/task';

it('a learner gets the task, its pictures and one language’s code, but nothing that the page holds back', async () => {
  const { cohortId, slug, set, ask } = await someCourse();
  const svg = (size: number) => `<svg xmlns="http://www.w3.org/2000/svg" width="${size}" height="9"/>`;
  const files = zebraFolder(
    {},
    {
      'prompt.md': 'Count with `setTimer`. <!-- secret -->\n\n<p hidden>secret</p>\n\n![Herd](herd.svg)\n',
      'hints.md': '## A secret\n\n![Secret](secret.svg)\n',
      'herd.svg': svg(1),
      'secret.svg': svg(2),
    },
  );
  const entries = [...files].map(
    ([name, text]) => [name, { bytes: text.length, read: () => Buffer.from(text) }] as const,
  );
  await addPicturedVersion(database(), cohortId, slug, new Map(entries));
  await set();
  const { body } = await ask(`${path}?language=python`);
  expect(body).toEqual({
    slug,
    name: 'zebra-census',
    title: 'Zebra census',
    task: expect.stringMatching(
      /^# Zebra census\n\nCount with `set_timer`\.\s+!\[Herd\]\(herd\.svg\)\n\n## Fine print/,
    ),
    contract: expect.stringContaining('class Environment'),
    starter: expect.stringContaining('from zebra_census import'),
    pictures: { 'herd.svg': btoa(svg(1)) },
  });
  expect(JSON.stringify(body)).not.toMatch(/secret|defineSuite/i);
});

it('a kata that is unset, unopened or in an unstarted exam looks like none', async () => {
  const { cohortId, slug, set, ask } = await someCourse();
  const answer = (kata: string) => withClock(examMinute(5), async () => (await ask(`/katas/${kata}/task`)).body);
  for (const change of [
    async () => {},
    () => set('2026-03-02T10:00'),
    () => storeExam(cohortId, { kata: slug, number: 2, title: 'Midterm' }),
  ]) {
    await change();
    const none = await answer('own-000000000000');
    expect([await answer(slug), await answer('zebra-census')]).toEqual([none, none]);
    expect(JSON.stringify(none)).not.toMatch(secretWord);
  }
});

it('a kata stays closed after its exam, once withdrawn, and during an attempt from memory', async () => {
  const examined = await someCourse();
  await storeExam(examined.cohortId, { kata: examined.slug, title: 'Midterm' });
  const sitting = { kata: examined.slug, contract: 1, endedAt: examMinute(10), end: 'handed_in' } as const;
  await storeSitting(examined.learner, examined.cohortId, sitting);
  expect(await withClock(examMinute(15), () => examined.said(path))).toBe('409 locked');

  const withdrawn = await someCourse();
  await withdrawn.set();
  await database().ownKata.update({ where: { slug: withdrawn.slug }, data: { withdrawnAt: new Date() } });
  expect(await withdrawn.said(path)).toBe('409 locked');

  const recalled = await someCourse();
  await recalled.set();
  expect(await recalled.said(path)).toBe('200');
  await someAttempt(database(), recalled.learner.id, {
    kata: recalled.slug,
    contract: 1,
    mode: 'from_memory',
    deadlineAt: new Date('2999-01-01'),
  });
  expect(await recalled.said(path)).toBe('409 locked');
});

it('a kata with its own starter offers only that language, and a prose kata none', async () => {
  const { set, ask, said } = await someCourse(zebraFolder({}, { 'starter.py': '# Mend me.\n' }));
  await set();
  expect((await ask(path)).body.starter).toBe('# Mend me.\n');
  expect(await said(`${path}?language=go`)).toBe('422 not-offered');
  expect(await said('/katas/outage-postmortem/task')).toBe('422 not-offered');
});
