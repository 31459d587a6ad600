import { expect, it } from 'vitest';
import { holdMs } from '#contract/teaching/review-limits.ts';
import { withClock } from '#domain/clock.ts';
import { listHeld, takeNextText } from '#domain/work/writing/queue.ts';
import { asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { renewHold } from './holds.ts';
import { cohortOf, decide, learnerIn, writtenBy } from './testing/classroom.ts';

withServerDatabase();

async function someQueue(length: number) {
  const ann = await someActor();
  const bob = await someActor();
  const cohort = await cohortOf(ann, bob);
  const ids: string[] = [];
  while (ids.length < length) ids.push(await writtenBy(await learnerIn(cohort)));
  return { ann, bob, ids };
}

it('two reviewers who ask at the same moment never get the same text', async () => {
  const { ann, bob, ids } = await someQueue(6);
  const marked: string[] = [];
  await Promise.all(
    [ann, bob].map(async (reviewer) => {
      let next = await takeNextText(asViewer(reviewer), {});
      while (next.kind === 'free') {
        marked.push(next.id);
        await decide(reviewer, next.id, 'accepted');
        next = await takeNextText(asViewer(reviewer), {}, next.id);
      }
    }),
  );
  expect(marked.toSorted()).toEqual(ids);
});

it('Next skips a colleague’s text, and wraps around to one that was let go', async () => {
  const { ann, bob, ids } = await someQueue(3);
  await takeNextText(asViewer(ann), {});
  expect(await takeNextText(asViewer(bob), {})).toMatchObject({ id: ids[1] });
  expect(await takeNextText(asViewer(ann), {}, ids[0])).toMatchObject({ id: ids[2] });
  expect(await takeNextText(asViewer(bob), {}, ids[1])).toMatchObject({ id: ids[0] });
  expect(await listHeld(asViewer(bob), ids)).toEqual([ids[2]]);
});

it('a hold lapses unless its page renews it', async () => {
  const { ann, bob, ids } = await someQueue(1);
  const at = <T>(holds: number, act: () => Promise<T>) => withClock(new Date(holds * holdMs), act);
  const renew = () => renewHold(ann, { writing: ids[0] });
  await at(0, () => takeNextText(asViewer(ann), {}));
  expect(await at(0.5, renew)).toMatchObject({ heldElsewhere: false });
  expect(await at(1, () => takeNextText(asViewer(bob), {}))).toEqual({ kind: 'all-held', id: ids[0] });
  expect(await at(1.5, () => takeNextText(asViewer(bob), {}))).toEqual({ kind: 'free', id: ids[0] });
  expect(await at(2, renew)).toMatchObject({ heldElsewhere: true });
});
