import { randomUUID } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import type { Invitation } from '#prisma/generated/client.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { joinInvited } from '#server/cohorts/roster/accept.ts';
import { listOwnInvitations } from '#server/cohorts/roster/own-invitations.ts';
import { database } from '#server/database.ts';
import { keepSignOn } from '#server/people/sign-on/identities.ts';
import { personOf } from '#server/people/sign-on/person.ts';
import { someActor, someConfirmedActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import RootPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const at = new Date(0);
const rowFor = (email: string) => ({ email, name: 'Ada', code: newJoinCode(personalLength), invitedAt: at });
const invite = (email: string) =>
  database().invitation.create({
    data: { ...rowFor(email), cohort: { create: { name: 'Spring', joinCode: randomUUID() } } },
  });

it('home offers an invitation once sign-on vouches for its address, until the person joins', async () => {
  const ada = await someActor();
  const { code } = await invite(ada.email);
  await invite('grace@example.test');
  const offered = async () => (await readPage(RootPage, ada)).targetsOf('See invitation');
  const signOn = (verified: boolean) =>
    keepSignOn(ada.id, personOf('https://id.example.test', { sub: 'ada', email: ada.email, email_verified: verified }));
  await signOn(false);
  expect(await offered()).toEqual([]);
  await signOn(true);
  expect(await offered()).toEqual([`/invited/${code}`]);
  expect(await statementsOf(async () => await listOwnInvitations(ada))).toHaveLength(1);
  await joinInvited(code, ada);
  expect(await offered()).toEqual([]);
});

const reasons: Record<string, (row: Invitation, accountId: string) => Promise<unknown>> = {
  'its cohort is archived': ({ cohortId: id }) => database().cohort.update({ where: { id }, data: { archivedAt: at } }),
  'the roster drops it': ({ id }) => database().invitation.update({ where: { id }, data: { unlistedAt: at } }),
  'someone else has used it': async ({ code }) => joinInvited(code, await someActor()),
  'the person is a member': ({ cohortId }, accountId) =>
    database().membership.create({ data: { cohortId, accountId, role: 'instructor' } }),
  'the person holds another row': ({ cohortId }, accountId) =>
    database().invitation.create({ data: { ...rowFor('other@example.test'), cohortId, accountId } }),
};

it.each(Object.entries(reasons))('home stops offering an invitation once %s', async (_reason, happen) => {
  const ada = await someConfirmedActor();
  const row = await invite(ada.email);
  expect(await listOwnInvitations(ada)).toEqual([{ cohort: 'Spring', code: row.code }]);
  await happen(row, ada.id);
  expect(await listOwnInvitations(ada)).toEqual([]);
});
