import { expect, it, vi } from 'vitest';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, minuteOf, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { someClass } from '#server/work/announcement/testing/class.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import WorkbenchPage from './[slug]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const clocks = 'logical-clocks';
const readKata = (reader: Actor, href = '/', slug = clocks) =>
  readPage(WorkbenchPage, reader, { params: { slug }, href });

it('a new learner starts in practice, unless the link asks for another mode and language', async () => {
  const learner = await someActor();
  const page = await readKata(learner);
  expect(page.checked()).toEqual(['typescript', 'practice']);
  expect(page.text).toMatch(
    /Other modes and languages.*Practice · begin here no clock .*Timed 20 min .*A pass within the limit earns “in time”\./,
  );
  expect(page.text).not.toMatch(/see the solutions|The time limit is|Your best time/);
  expect((await readKata(learner, '/?start=timed&language=javascript')).checked()).toEqual(['javascript', 'timed']);
});

it('the start page adds a learner’s extra minutes to the limit', async () => {
  const { text } = await readKata(await (await someClass()).admit(undefined, { extraMinutes: 5 }));
  expect(text).toContain('Start the 25-minute clock');
  expect(text).toContain('The time limit is 20 minutes, plus your 5 extra minutes.');
});

it('a learner can read a locked kata, but can’t start it', async () => {
  const cohortId = await cohortOf();
  await database().assignment.create({ data: { cohortId, kata: clocks, opens: '2999-01-01T09:00', locked: true } });
  const { text } = await readKata(await learnerIn(cohortId));
  expect(text).toMatch(/Contract.*This kata is locked for \u2068Autumn\u2069\./);
  expect(text).not.toContain('Start practice');
});

it('the start page reports the last attempt, and suggests the clock after a pass', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner), 12, pass);
  await judged(await pastAttempt(learner), 14, pass, { language: 'javascript' });
  const page = await readKata(learner);
  expect(page.text).toContain(
    'Timed, second attempt. You ended the attempt; 1 submission judged. Passed in 14:00 of 20:00.',
  );
  expect(page.text).toMatch(/Your third attempt .*Your best time is 12:00\./);
  expect(page.checked()).toContain('timed');
  expect(page.targetsOf('See other solutions')).toEqual(['/katas/logical-clocks/passed#solutions']);
  expect(page.targetsOf('Write your sentence')).toEqual(['/explanations/logical-clocks']);
  expect(page.text).not.toContain('Continue in overtime');
});

it('a timed attempt shows its clock with the added minutes, and offers Finish only after a pass', async () => {
  const learner = await someActor();
  const attempt = await startClock(learner, clocks, 'timed');
  await database().grant.create({
    data: { attemptId: attempt.id, minutes: 5, grantedById: (await someActor()).id, grantedAt: minuteOf(attempt, 1) },
  });
  const before = await readKata(learner);
  expect(before.text).toMatch(/5 min added by Somebody.*left of 125:00/);
  expect(before.each('button')).toContain('End');
  expect(before.text).not.toContain('Finish');
  expect(before.targetsOf('Lamport and vector clocks')).toEqual([]);

  await judged(attempt, 12, pass);
  await judged(attempt, 13, failure);
  const after = await readKata(learner);
  expect(after.text).toContain('The submission below didn’t pass, but your pass stands. Passed in 12:00');
  expect(after.each('button')).toContain('Finish');
  expect(after.each('button')).not.toContain('End');
  expect(after.text).not.toContain('Ask for help');
});

it('a from-memory attempt shows the types, but no task, hints or glossary', async () => {
  const learner = await someActor();
  await startClock(learner, clocks, 'from_memory');
  const { text } = await readKata(learner);
  expect(text).toContain('You write only the first stage, Process.');
  expect(text).toContain('export interface Stamp { lamport: number; vector: number[]; }');
  expect(text).not.toMatch(/Hints|Concepts/);
});

it('practice has no timer, and leads back to the kata’s page', async () => {
  const instructor = await someActor();
  const learner = await learnerIn(await cohortOf(instructor));
  await judged(await someAttempt(database(), learner.id), 5, failure);
  const page = await readKata(learner);
  expect(page.each('button')).toContain('Ask for help');
  expect(page.each('button')).not.toContain('End');
  expect(page.targetsOf('Lamport and vector clocks')).toEqual(['/katas/logical-clocks?about']);
  expect(page.text).not.toContain('left of');
});

it('under a clock the workbench shows no earlier submission, even if the address names one', async () => {
  const learner = await someActor();
  const earlier = await judged(await pastAttempt(learner), 5, failure);
  await startClock(learner, clocks, 'timed');
  for (const href of ['/', `/?submission=${earlier}`, '/?about'])
    expect((await readKata(learner, href)).text).toMatch(/Submissions ?0 Submit sends your code/);
});

it('the workbench opens only the reader’s own submissions to its kata', async () => {
  const instructor = await someActor();
  const learner = await learnerIn(await cohortOf(instructor));
  const attempt = await pastAttempt(learner);
  const href = `/?submission=${await judged(attempt, 5, failure)}`;
  await judged(attempt, 9, pass);
  expect((await readKata(learner, href)).each('h2')).toContain('Failed');
  await expect(readKata(instructor, href)).rejects.toThrow('404');
  await expect(readKata(learner, href, 'raft-election')).rejects.toThrow('404');
});
