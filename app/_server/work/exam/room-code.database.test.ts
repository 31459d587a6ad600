// @slow
import { expect, it } from 'vitest';
import { withServerDatabase } from '#server/testing/database.ts';
import { dueExam } from './testing/candidate.ts';

withServerDatabase();

it.each([
  ['BLUE-42', 'blue 42', 'blue 43'],
  ['red fox', 'red-fox', '-'],
  ['café', 'cafe', 'caf'],
  ['----', '----', ''],
])('a learner who hears %j starts with %j, but not with %j', async (roomCode, right, wrong) => {
  const { ada } = await dueExam({ roomCode });
  expect(await ada.start(0, { code: wrong })).toMatchObject({ kind: 'refused' });
  expect(await ada.start(0, { code: right })).toMatchObject({ kind: 'started' });
});
