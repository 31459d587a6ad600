/** Actions on many people, while a stalled process holds one learner's row. @slow */
import { randomUUID } from 'node:crypto';
import type pg from 'pg';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withConnection } from '#prisma/connect.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { archiveCohort, renameCohort } from '#server/cohorts/cohort/cohorts.ts';
import { dismissMember } from '#server/cohorts/cohort/members.ts';
import { database, databaseUrl } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute } from '#server/testing/exam.ts';
import { ranOut, reread, someHall } from './testing/hall.ts';

withServerDatabase();

const rowsOf = ({ id, accountId }: Attempt) => ({
  attempt: `"Attempt" where id = '${id}'`,
  account: `"Account" where id = '${accountId}'`,
  membership: `"Membership" where "accountId" = '${accountId}'`,
});

/** Begins `act` while `row` is locked, and releases it after `meanwhile`. */
const despiteLock = <Answer>(
  row: string,
  act: () => Promise<Answer>,
  meanwhile: (holder: pg.Client, answer: Promise<Answer>) => Promise<unknown>,
): Promise<Answer> =>
  withConnection(databaseUrl(), async (holder) => {
    await holder.query(`begin; select from ${row} for update`);
    const answer = act();
    await meanwhile(holder, answer);
    await holder.query('commit');
    return answer;
  });

const reaches = (sitting: Attempt, minute: number): Promise<void> =>
  eventually(async () => expect((await reread(sitting)).deadlineAt).toEqual(examMinute(minute)));

async function hallOfTwo(over = {}) {
  const hall = await someHall();
  return { hall, ada: await hall.seat('Ada', over), ben: await hall.seat('Ben', over) };
}

/** Makes time pass a hundred times as fast for a request that tries again. */
function hurry(): void {
  const real = performance.now.bind(performance);
  const fromMs = real();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => fromMs + (real() - fromMs) * 100);
  onTestFinished(() => clock.mockRestore());
}

it.each(['attempt', 'account'] as const)('a locked %s delays only its own learner’s minutes', async (row) => {
  const { hall, ada, ben } = await hallOfTwo();
  const answer = await despiteLock(
    rowsOf(ada)[row],
    () => hall.grantAt(5, [ada, ben]),
    () => reaches(ben, 40),
  );
  expect(answer.message).toBe('Granted 10 minutes to 2 learners.');
  await reaches(ada, 40);
  expect(await hall.logged()).toHaveLength(2);
});

it('a grant names a learner who stays locked, and a repeat reaches only them', async () => {
  const { hall, ada, ben } = await hallOfTwo();
  const key = randomUUID();
  const press = () => hall.grantAt(5, [ada, ben], hall.instructor, key);
  hurry();
  expect(await despiteLock(rowsOf(ada).attempt, press, (_holder, answer) => answer)).toEqual(
    refused(
      'Granted 10 minutes to 1 learner. The minutes haven’t reached \u2068Ada\u2069. Try again in this dialog: nobody gets them twice.',
    ),
  );
  expect(await despiteLock(rowsOf(ben).attempt, press, (_holder, answer) => answer)).toMatchObject({ kind: 'done' });
  for (const sitting of [ada, ben]) await reaches(sitting, 40);
});

it('a grant names a learner whose exam ends while it waits', async () => {
  const { hall, ada, ben } = await hallOfTwo();
  const endAda = async (holder: pg.Client): Promise<void> => {
    await reaches(ben, 40);
    await holder.query(`update "Attempt" set "endedAt" = "deadlineAt", "end" = 'expired' where id = $1`, [ada.id]);
  };
  const answer = await despiteLock(rowsOf(ada).attempt, () => hall.grantAt(30, [ada, ben]), endAda);
  expect(answer.message).toContain('to 1 learner. The exam ended for \u2068Ada\u2069');
});

it('a grant to 6,000 opens no transaction in which its own site could stall', async () => {
  const { hall, ada } = await hallOfTwo();
  const others = Array.from({ length: 5999 }, () => ({ ...ada, id: randomUUID() }));
  expect(await statementsOf(() => hall.grantAt(5, [ada, ...others]))).not.toContain('BEGIN');
  expect((await reread(ada)).deadlineAt).toEqual(examMinute(40));
});

it('reopening serves the others first, and comes back to a locked attempt', async () => {
  const { hall, ada, ben } = await hallOfTwo(ranOut);
  const answer = await despiteLock(
    rowsOf(ada).attempt,
    () => hall.reopenAt(35, [ada, ben]),
    () => reaches(ben, 45),
  );
  expect(answer.message).toBe('Reopened 2 attempts for 10 minutes.');
});

it('reopening names a learner who stays locked', async () => {
  const { hall, ada, ben } = await hallOfTwo(ranOut);
  hurry();
  const press = () => hall.reopenAt(35, [ada, ben]);
  const { message } = await despiteLock(rowsOf(ada).attempt, press, (_holder, answer) => answer);
  expect(message).toContain('Reopened 1 attempt for 10 minutes. Skipped 1. \u2068Ada\u2069: Their attempt is busy.');
});

it.each(['archiving', 'dismissing'])('%s lets go of the cohort while a learner’s row is locked', async (what) => {
  const { hall, ada } = await hallOfTwo(ranOut);
  const { instructor, cohort } = hall;
  const act = () =>
    what === 'archiving' ? archiveCohort(instructor, cohort, true) : dismissMember(instructor, cohort, ada.accountId);
  const waiting = () => database().$queryRaw`
    select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
  const answer = await despiteLock(rowsOf(ada).membership, act, async () => {
    await eventually(async () => expect(await waiting()).toHaveLength(1));
    expect(await renameCohort(instructor, cohort, 'Autumn')).toEqual({ kind: 'done' });
  });
  expect(answer).toEqual({ kind: 'done' });
});
