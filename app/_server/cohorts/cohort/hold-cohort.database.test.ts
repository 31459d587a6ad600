import { expect, test, vi } from 'vitest';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { setExtraTime } from '../extra-time/extra-time.ts';
import { answerSharing } from './agreement.ts';
import { holdCohort } from './hold-cohort.ts';
import { appointInstructor, joinCohort, leaveCohort } from './members.ts';

withServerDatabase();

type Act = (scene: { cohortId: string; instructor: Actor; ada: Actor; joinCode: string }) => Promise<{ kind: string }>;

const waiting = () => database().$queryRaw`
  select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;

test.each<[string, string, Act]>([
  ['leaving', 'done', ({ ada, cohortId }) => leaveCohort(ada, cohortId)],
  ['rejoining', 'refused', ({ ada, joinCode }) => joinCohort(ada, joinCode)],
  ['agreeing', 'refused', ({ ada, cohortId }) => answerSharing(ada, cohortId, true)],
  ['appointing', 'done', ({ instructor, cohortId, ada }) => appointInstructor(instructor, cohortId, ada.email)],
  [
    'extra time',
    'done',
    ({ instructor, cohortId, ada }) =>
      setExtraTime(instructor, { cohort: cohortId, account: ada.id, percent: 0, minutes: 5 }),
  ],
])('%s waits for archiving, and is then %s', async (what, kind, act) => {
  const term = await someTerm();
  const { cohortId } = term;
  const { joinCode } = await database().cohort.update({ where: { id: cohortId }, data: { joinCode: newJoinCode() } });
  const ada = await term.member('Ada', { gradesStaySince: null, leftAt: what === 'rejoining' ? new Date() : null });
  const { answer } = await holdCohort(cohortId, 'whole', async (transaction) => {
    const acting = act({ ...term, ada, joinCode });
    await vi.waitFor(async () => expect(await waiting()).toHaveLength(1), { timeout: 20_000 });
    await transaction.$executeRaw`select from "Membership" where "cohortId" = ${cohortId}::uuid for update nowait`;
    await transaction.cohort.update({ where: { id: cohortId }, data: { archivedAt: new Date() } });
    return { answer: acting };
  });
  expect(await answer).toMatchObject({ kind });
});
