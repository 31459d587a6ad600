import { expect, it, vi } from 'vitest';
import { joinInvited } from '#server/cohorts/roster/accept.ts';
import { inviteRoster } from '#server/cohorts/roster/actions.ts';
import { correctInvitation } from '#server/cohorts/roster/correct-invitation.ts';
import { importRoster } from '#server/cohorts/roster/import-roster.ts';
import { removeInvitation, replaceLink } from '#server/cohorts/roster/invitation.ts';
import { mailInvitations, withDeliveries } from '#server/cohorts/roster/mail-invitations.ts';
import { listPeople } from '#server/cohorts/roster/queries.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { readFigures } from '#server/summaries/installation/figures.ts';
import { installationWarnings } from '#server/summaries/installation/warnings.ts';
import { someActor } from '#server/testing/database.ts';
import { cohortOf } from '#server/work/review/testing/classroom.ts';
import { readMailFigures } from './queries.ts';
import { deliver, down, inMinutes, setMail, withOutbox } from './testing/outbox.ts';

vi.mock('#server/requests/session/session.ts', () => ({ currentCaller: vi.fn(), requireActor: vi.fn() }));
withOutbox();

const day = 24 * 60;
const emailOf = (name: string) => `${name}@example.test`;
const mailed = async () => (await deliver()).map(({ name }) => name).sort();

async function someCohort() {
  const instructor = await someActor();
  const by = instructor.id;
  const cohortId = await cohortOf(instructor);
  const rowsOf = (names: string[]) => names.map((name, row) => ({ row, name, email: emailOf(name) }));
  return {
    by,
    cohortId,
    invite: (names: string[], mail = true) => importRoster(by, { cohortId, rows: rowsOf(names), gone: [], mail }),
    rowOf: (name: string) => database().invitation.findFirstOrThrow({ where: { cohortId, name } }),
    shown: async () => (await withDeliveries(cohortId, await listPeople(cohortId))).flatMap(({ mail }) => mail ?? []),
  };
}

it('the site mails no old invitation and none twice, unless the instructor asks', async () => {
  const { by, cohortId, invite } = await someCohort();
  setMail(false);
  await invite(['ada']);
  setMail(true);
  await invite(['bo'], false);
  expect(await invite(['ada', 'bo', 'cy'])).toMatchObject({ mailed: 1 });
  expect(await mailed()).toEqual(['cy']);
  await inMinutes(30 * day, async () => {
    await invite(['ada', 'bo', 'cy']);
    expect(await mailed()).toEqual([]);
    await Promise.all([mailInvitations(by, cohortId), mailInvitations(by, cohortId)]);
    expect(await mailed()).toEqual(['ada', 'bo']);
    await mailInvitations(by, cohortId, emailOf('cy'));
    expect(await mailed()).toEqual(['cy']);
  });
});

it('the mail worker drops an invitation that was removed, used, readdressed or unlisted while it waited', async () => {
  const { by, cohortId, invite, rowOf } = await someCohort();
  await invite(['ada', 'bo', 'cy', 'di', 'ed']);
  await removeInvitation(by, await rowOf('ada'));
  await joinInvited((await rowOf('bo')).code, await someActor());
  await correctInvitation(by, await rowOf('cy'), { name: 'cy', email: emailOf('cyrus') });
  await importRoster(by, { cohortId, rows: [], gone: [], dropped: [emailOf('di')] });
  expect(await mailed()).toEqual(['ed']);
});

it('the site limits imports that send mail, but not those that send none', async () => {
  const instructor = await someActor();
  vi.mocked(currentCaller).mockResolvedValue(instructor);
  const roster = {
    cohort: await cohortOf(instructor),
    rows: [{ row: 1, name: 'ada', email: emailOf('ada') }],
    gone: [],
  };
  for (let count = 0; count < 60; count++) await limits.mailings.take(instructor.id);
  expect(await inviteRoster({ ...roster, mail: true })).toMatchObject({
    message: expect.stringContaining('Too many emails'),
  });
  expect(await inviteRoster(roster)).toMatchObject({ kind: 'done', added: 1 });
});

it('the site mails nobody in an archived or a demo cohort', async () => {
  const archived = await someCohort();
  const demo = await someCohort();
  await archived.invite(['ada']);
  await database().cohort.update({ where: { id: archived.cohortId }, data: { archivedAt: new Date() } });
  await database().cohort.update({ where: { id: demo.cohortId }, data: { demo: true } });
  await demo.invite(['bo']);
  expect(await mailed()).toEqual([]);
});

it('the site counts a new link or a new address as not mailed', async () => {
  const { by, cohortId, invite, rowOf, shown } = await someCohort();
  await invite(['ada', 'bo']);
  await deliver();
  await replaceLink(by, await rowOf('ada'));
  await correctInvitation(by, await rowOf('bo'), { name: 'bo', email: emailOf('bob') });
  expect(await shown()).toMatchObject([{ email: emailOf('bo'), state: 'sent' }]);
  await mailInvitations(by, cohortId);
  expect((await deliver()).map(({ to }) => to).sort()).toEqual(['ada', 'bob'].map(emailOf));
});

it('the mail worker backs off from a server that is down, for all mail, and warns the operator', async () => {
  const { invite, shown } = await someCohort();
  await invite(['ada', 'bo']);
  const tries = [];
  for (const minutes of [2, 3, 6, 11]) tries.push((await inMinutes(minutes, () => deliver(down))).length);
  expect(tries).toEqual([1, 0, 1, 0]);
  expect(await shown()).toMatchObject(Array(2).fill({ state: 'waiting', problem: down.reason }));
  expect(await inMinutes(11, readMailFigures)).toMatchObject({ stuck: true, waiting: 2, problem: down.reason });
  expect(await inMinutes(15, mailed)).toEqual(['ada', 'bo']);
  expect(await inMinutes(15, readMailFigures)).toMatchObject({ stuck: false, sent: 2 });
});

it('an urgent mail that makes the server hang up does not go first again', async () => {
  const { by, invite } = await someCohort();
  await invite(['ada', 'bo']);
  const { email } = await database().account.findUniqueOrThrow({ where: { id: by } });
  const { createdAt, dueAt } = await database().mail.findFirstOrThrow();
  await database().mail.create({ data: { kind: 'confirmation', accountId: by, email, createdAt, dueAt } });
  expect(await inMinutes(2, () => deliver(down))).toMatchObject([{ to: email }]);
  expect((await inMinutes(10, deliver)).map(({ to }) => to === email)).toEqual([false, false, true]);
});

it('the mail worker gives up on a refusal at once, and on anything else after a day', async () => {
  const { by, cohortId, invite, shown } = await someCohort();
  await invite(['ada']);
  await deliver({ kind: 'refused', reason: 'Refused.', reply: 'Who?' });
  await invite(['bo']);
  expect(await inMinutes(60, () => deliver({ ...down, kind: 'deferred' }))).toMatchObject([{ name: 'bo' }]);
  expect(await inMinutes(day + 1, mailed)).toEqual([]);
  expect(await shown()).toMatchObject([
    { state: 'failed', problem: 'Refused. It said: Who?' },
    { state: 'failed', problem: down.reason },
  ]);
  expect(await mailInvitations(by, cohortId)).toBe(2);
});

it('the mail worker tells the operator of a server that refuses everybody, until a mail goes', async () => {
  const { invite } = await someCohort();
  const warnings = async () => installationWarnings((await readFigures())!).filter(({ kind }) => kind === 'mail-fails');
  const refuse = async (names: string[]) => {
    await invite(names);
    await deliver({ kind: 'refused', reason: 'Refused.', reply: 'Relay access denied' });
  };
  await refuse(['ada', 'bo']);
  expect(await warnings()).toEqual([]);
  await refuse(['cy']);
  expect(await inMinutes(1, warnings)).toEqual([{ kind: 'mail-fails', count: 3 }]);
  await invite(['di']);
  await inMinutes(2, mailed);
  expect(await inMinutes(3, warnings)).toEqual([]);
});

it('several workers send each mail once, even after one has died', async () => {
  const names = [...'abcdefgh'];
  await (await someCohort()).invite(names);
  await expect(deliver(new Error('killed'))).rejects.toThrow('killed');
  const first = (await Promise.all([mailed(), mailed(), mailed()])).flat();
  expect(first).toHaveLength(7);
  expect([...first, ...(await inMinutes(3, mailed))].sort()).toEqual(names);
});
