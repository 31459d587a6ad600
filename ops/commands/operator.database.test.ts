// @slow
import { expect, test } from 'vitest';
import { runModule } from '#prisma/testing/scratch.ts';
import { database, databaseUrl } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';

withServerDatabase();

/** No worker runs, so mail is only queued. */
const changeEmail = (...addresses: string[]) =>
  runModule(['ops/commands/operator.ts', 'change-email', ...addresses], {
    DATABASE_URL: databaseUrl(),
    AUTH_SECRET: 'a'.repeat(32),
    SMTP_URL: 'smtp://127.0.0.1:1?from=dojo@example.test',
  });

test('an operator moves a removed account’s address to another, and the log shows both changes', async () => {
  const holder = await someActor();
  const owner = await someActor();
  await database().account.updateMany({ data: { emailConfirmedAt: new Date() } });
  await database().account.update({ where: { id: holder.id }, data: { removedAt: new Date() } });
  expect((await changeEmail(owner.email, holder.email)).stderr).toContain('already uses');
  expect((await changeEmail(holder.email, 'nobody')).stderr).toContain('not a valid address');
  expect((await changeEmail(holder.email, 'Old@Example.test')).stdout).toContain('now has the email old@example.test');
  expect(await changeEmail(owner.email, holder.email)).toMatchObject({ code: 0 });

  expect(await database().account.findUnique({ where: { email: holder.email } })).toMatchObject({
    id: owner.id,
    emailConfirmedAt: null,
  });
  expect(await database().mail.findMany()).toMatchObject([{ kind: 'confirmation', accountId: owner.id }]);
  expect(await database().change.findMany({ orderBy: { at: 'asc' } })).toMatchObject(
    [holder, owner].map(({ id }) => ({ kind: 'email-changed', byId: null, aboutId: id })),
  );
});
