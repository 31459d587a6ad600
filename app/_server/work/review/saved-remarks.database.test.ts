import { expect, it } from 'vitest';
import { remarkLengthMax, savedRemarksMax } from '#contract/teaching/review-limits.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { dropRemark, keepRemark, listSavedRemarks } from './saved-remarks.ts';
import { cohortOf } from './testing/classroom.ts';

withServerDatabase();

async function someInstructor() {
  const actor = await someActor();
  await cohortOf(actor);
  return actor;
}

it('a reviewer keeps each remark once, and only they can see or remove it', async () => {
  const ada = await someInstructor();
  const ben = await someInstructor();
  for (const text of ['On disk?', 'Which\u0000 majority?\uD800', ' On disk? ']) await keepRemark(ada, { text });
  const remarks = await listSavedRemarks(ada);
  expect(remarks.map(({ text }) => text).toSorted()).toEqual(['On disk?', 'Which majority?\uFFFD']);
  expect(await dropRemark(ben, { id: remarks[0]!.id })).toEqual({ kind: 'done', remarks: [] });
  expect(await listSavedRemarks(ada)).toEqual(remarks);
  expect(await dropRemark(ada, { id: remarks[0]!.id })).toEqual({ kind: 'done', remarks: [remarks[1]] });
});

it('an empty remark, a long one and one too many are refused, even from two tabs at once', async () => {
  const ada = await someInstructor();
  expect(await keepRemark(ada, { text: ' \n' })).toMatchObject({ message: 'Write a remark first.' });
  expect(await keepRemark(ada, { text: 'x'.repeat(remarkLengthMax + 1) })).toMatchObject({
    message: 'Keep a remark to 2,000 characters or fewer.',
  });
  const kept = { accountId: ada.id, savedAt: new Date(0) };
  await database().savedRemark.createMany({
    data: Array.from({ length: savedRemarksMax - 1 }, (_, index) => ({ ...kept, text: `Remark ${index}` })),
  });
  const answers = await Promise.all(['One', 'Two'].map((text) => keepRemark(ada, { text })));
  expect(answers.filter(({ kind }) => kind === 'refused')).toEqual([
    { kind: 'refused', message: 'You can save up to 100 remarks. Remove one first.' },
  ]);
  expect(await keepRemark(ada, { text: 'Remark 7' })).toMatchObject({ kind: 'done' });
});
