import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { bytesReadBy } from '#prisma/testing/count-statements.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import { selectGradebook } from '#server/summaries/gradebook/select-gradebook.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { clientOf } from './testing/client.ts';

withServerDatabase();

const since = new Date('2020-01-01');
const states = ['open', 'archived'] as const;

async function bytesForPage(reader: { id: string }, path: string): Promise<number> {
  const { ask } = await clientOf(reader, 'read');
  const { next } = (await ask(`${path}?limit=1`)).body;
  return bytesReadBy(async () => expect((await ask(`${path}?limit=2&cursor=${next}`)).body.items).toHaveLength(2));
}

it.for(states)('a page of an %s gradebook reads no more in a larger class', async (state) => {
  async function bytesAmong(learners: number): Promise<number> {
    const { cohortId, instructor, member, invite } = await someTerm();
    for (let made = 0; made < learners; made++)
      await invite('Ada', `${made}`, { accountId: (await member('Ada', { gradesStaySince: since })).id });
    if (state === 'archived') await archiveCohort(instructor, cohortId, true);
    return bytesForPage(instructor, `/cohorts/${cohortId}/gradebook`);
  }
  expect(await bytesAmong(12)).toBeLessThan(1.1 * (await bytesAmong(4)));
});

it('a page of cohorts reads no more on a larger site', async () => {
  const operator = await someActor(true);
  async function bytesAfterAdding(length: number): Promise<number> {
    const data = Array.from({ length }, () => ({ name: 'Autumn', joinCode: randomUUID() }));
    await database().cohort.createMany({ data });
    return bytesForPage(operator, '/cohorts');
  }
  const few = await bytesAfterAdding(4);
  expect(await bytesAfterAdding(40)).toBeLessThan(1.1 * few);
});

it.for(states)('the pages of an %s gradebook hold the same people as its file', async (state) => {
  const { cohortId, instructor, member, invite } = await someTerm();
  await storeExam(cohortId);
  const places = {
    member: { gradesStaySince: since },
    shy: { sharesSince: null },
    former: { leftAt: since, gradesStaySince: since },
    gone: { leftAt: since },
    examined: { leftAt: since },
    removed: {},
    colleague: { role: 'instructor' },
    dismissed: { role: 'instructor', leftAt: since },
  } as const;
  for (const entry of ['listed', 'unlisted', 'stranger']) {
    const unlistedAt = entry === 'unlisted' ? since : null;
    await invite('Never', entry, { unlistedAt });
    for (const [name, place] of Object.entries(places)) {
      const one = await member(name, place);
      if (entry !== 'stranger') await invite(name, `${entry}-${name}`, { accountId: one.id, unlistedAt });
      if (name === 'examined') await storeSitting(one, cohortId, { endedAt: examMinute(20), end: 'handed_in' });
      if (name === 'removed') await database().account.update({ where: { id: one.id }, data: { removedAt: since } });
    }
  }
  if (state === 'archived') await archiveCohort(instructor, cohortId, true);
  const whole = await selectGradebook(instructor, cohortId);
  if (whole.kind === 'refused') throw new Error(whole.message);
  const byId = whole.gradebook.rows.toSorted((one, other) => (one.id < other.id ? -1 : 1));
  expect(byId).toHaveLength(16);
  expect(await (await clientOf(instructor, 'read')).all(`/cohorts/${cohortId}/gradebook`)).toMatchObject(
    byId.map(({ email, offRoster, left }) => ({ email, offRoster, left })),
  );
});
