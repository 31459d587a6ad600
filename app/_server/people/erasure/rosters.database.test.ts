/** A roster knows people by an address, which need not be their account's. */
import { expect, test } from 'vitest';
import { eraseAgain } from '#domain/erasure/erase.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { entriesOf } from '#domain/erasure/ledger.ts';
import { previewErasure } from '#domain/erasure/preview.ts';
import { joinInvited } from '#server/cohorts/roster/accept.ts';
import { correctInvitation } from '#server/cohorts/roster/correct-invitation.ts';
import { importRoster } from '#server/cohorts/roster/import-roster.ts';
import { type Invitation, removeInvitation, replaceLink } from '#server/cohorts/roster/invitation.ts';
import { database } from '#server/database.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { erase } from './testing/erasing.ts';

withServerDatabase();

async function someRoster(name: string, email: string) {
  const { cohortId, instructor } = await someTerm();
  await importRoster(instructor.id, { cohortId, rows: [{ row: 1, name, email }], gone: [] });
  const where = { cohortId };
  return {
    by: instructor.id,
    entry: () => database().invitation.findFirstOrThrow({ where }),
    stored: async () =>
      JSON.stringify([await database().change.findMany({ where }), await database().invitation.findMany({ where })]),
  };
}

const readdress = (by: string, entry: Invitation) => correctInvitation(by, entry, { name: '', email: 'x@uni.test' });

test.each([
  ['removed', [removeInvitation]],
  ['replaced, then removed', [replaceLink, removeInvitation]],
  ['corrected, then removed', [readdress, removeInvitation]],
])('erasure clears the log of the address of a roster entry that was %s', async (_, changes) => {
  const { by, entry, stored } = await someRoster('Zofia', 'zofia@uni.test');
  const learner = await someActor();
  const { id, code } = await entry();
  await joinInvited(code, learner);
  for (const change of changes) await change(by, await entry());
  expect(await stored()).toContain('zofia@uni.test');
  await erase(learner);
  expect(await stored()).not.toContain('@uni.test');
  // A replaced link may have been someone else's.
  const invitations = changes[0] === replaceLink ? [] : [id];
  expect(await database().erasure.findUnique({ where: { id: learner.id } })).toMatchObject({ invitations });
});

test('the preview shows whose entries would go, and replacing a borrowed link keeps them', async () => {
  const first = await someRoster('Bob', 'bob@uni.test');
  const second = await someRoster('Bob', 'bob@uni.test');
  const borrower = await someActor();
  await joinInvited((await first.entry()).code, borrower);
  expect((await previewErasure(database(), borrower.id)).invitations).toMatchObject([{ name: 'Bob' }, { name: 'Bob' }]);
  await replaceLink(first.by, await first.entry());
  expect(await erase(borrower)).toEqual({ kind: 'erased' });
  for (const { entry } of [first, second]) expect(await entry()).toMatchObject({ email: 'bob@uni.test' });
});

test('erasure removes a roster entry that was corrected to the person’s address, and logs that', async () => {
  const { by, entry, stored } = await someRoster('Ida', 'ida@uni.test');
  const learner = await someActor();
  const { id } = await entry();
  await correctInvitation(by, await entry(), { name: '', email: learner.email });
  await erase(learner);
  expect(await stored()).not.toContain('@');
  expect(await stored()).toContain(`"invitation-removed","detail":{"email":"${erasedName}"}`);
  expect(await database().erasure.findUnique({ where: { id: learner.id } })).toMatchObject({ invitations: [id] });
});

test.each(['borrowed', 'mistyped'])(
  'erasing again after a restore spares another roster’s entry with a %s address',
  async (how) => {
    const first = await someRoster('Cy', 'cy@uni.test');
    const second = await someRoster('Cy', 'cy@uni.test');
    const learner = await someActor();
    const { id, code } = await first.entry();
    if (how === 'borrowed') await joinInvited(code, learner);
    const entries = [learner.id, ...entriesOf(learner.id, how === 'mistyped' ? [id] : [])];
    expect(await eraseAgain(database(), learner.id, async () => entries)).toBe(true);
    expect(await second.entry()).toMatchObject({ email: 'cy@uni.test' });
  },
);

test('erasure spares a roster entry whose address the person typed but never confirmed', async () => {
  const { entry } = await someRoster('Di', 'di@uni.test');
  const squatter = await someActor();
  const at = new Date();
  await database().mail.create({
    data: { kind: 'confirmation', email: 'di@uni.test', accountId: squatter.id, createdAt: at, dueAt: at },
  });
  expect(await erase(squatter)).toEqual({ kind: 'erased' });
  expect(await entry()).toMatchObject({ email: 'di@uni.test' });
});
