/**
 * Commands for the operator's terminal, which need no sign-in.
 *
 *     npm run operator -- reset-password EMAIL      prints a link to set a new password
 *     npm run operator -- make-operator EMAIL       lets them run the installation
 *     npm run operator -- restore EMAIL             brings a removed account back
 *     npm run operator -- change-email OLD NEW      frees an address, even a removed account's
 *     npm run operator -- list                      lists all accounts
 *     npm run operator -- add-language go           builds and proves Go, then lets this machine's workers judge it
 *     npm run operator -- remove-language go        undoes that
 */
import { isEmailAddress, plainEmail } from '#contract/account/email-address.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import { mailEnvironment, readSmtpUrl } from '#contract/installation/mail-settings.ts';
import { makeOperator } from '#domain/account/operators.ts';
import { makePasswordLink } from '#domain/account/password-link.ts';
import { restoreAccount } from '#domain/account/restore-account.ts';
import { roleWords } from '#domain/account/role-words.ts';
import type { Account, PrismaClient } from '#prisma/generated/client.ts';
import { ensure, prismaClient } from '../build/products.ts';
import { readNote } from '../server/data-directory.ts';
import { withExistingDatabase } from '../server/database/reach-database.ts';
import { readSettings, type Settings } from '../server/settings.ts';
import { stopSignal } from '../server/stop-signal.ts';
import { withPrisma } from '../server/with-prisma.ts';
import { closeAddresses } from './operator/close-addresses.ts';

type Subcommand = (database: PrismaClient, account: Account, site: string) => Promise<string>;

/** Each returns the text to print. Asking for a state that already holds is not an error. */
const subcommands: Record<string, Subcommand> = {
  async 'reset-password'(database, { id, name, email }, site) {
    const made = await makePasswordLink(database, id, null);
    if (made.kind === 'refused') throw new OperatorError(`${email}: ${made.message}`);
    return `Password reset link for ${name} (works once, expires in 24 hours). The old password works until the link is used.\n${site}/password/${made.token}`;
  },
  async 'make-operator'(database, { id, name, email, operator, removedAt }) {
    if (operator && removedAt === null) return `${name} is already an operator.`;
    const done = await makeOperator(database, id, null);
    if (done.kind === 'refused') throw new OperatorError(`${email}: ${done.message}`);
    return `${name} is now an operator.`;
  },
  async restore(database, { id, name }) {
    const restored = await restoreAccount(database, id, null);
    return restored
      ? `${name} can sign in again with their old password. Their records stay withdrawn.`
      : `${name} has not been removed; nothing to restore.`;
  },
};

const changeEmailTo =
  (typed: string): Subcommand =>
  async (database, { id, name }) => {
    const email = plainEmail(typed);
    if (email.length > 254 || !isEmailAddress(email))
      throw new OperatorError('the new email is not a valid address of at most 254 characters.');
    // Imported late: it needs the generated client.
    const { changeEmail } = await import('#domain/account/change-email.ts');
    if (!(await changeEmail(database, id, email, 'terminal')))
      throw new OperatorError(`another account, possibly a removed one, already uses ${email}.`);
    return `${name} now has the email ${email}.`;
  };

/** `rest` holds the arguments after the account's address. */
function subcommandOf(command: string, rest: readonly string[]): Subcommand | undefined {
  if (command === 'change-email') return rest.length === 1 ? changeEmailTo(rest[0]!) : undefined;
  return rest.length === 0 && Object.hasOwn(subcommands, command) ? subcommands[command] : undefined;
}

async function main(): Promise<void> {
  const [command = '', address, ...rest] = process.argv.slice(2);
  const isOfLanguage = command === 'add-language' || command === 'remove-language';
  if (isOfLanguage && address !== undefined && rest.length === 0) return changeLanguage(command, address);
  const subcommand = subcommandOf(command, rest);
  if (subcommand ? address === undefined : command !== 'list' || address !== undefined)
    throw new OperatorError(
      `usage: ${commandLine('operator', 'list')}, or ${commandLine('operator', Object.keys(subcommands).join('|'))} EMAIL, or ${commandLine('operator', 'change-email')} OLD NEW, or ${commandLine('operator', 'add-language|remove-language')} go`,
    );
  const settings = readSettings();
  if (settings.databaseUrl === undefined && readNote(settings.dataDir, 'postgres-password') === undefined)
    throw new OperatorError(
      `no installation found in ${settings.dataDir}. Set DATA_DIR to the directory the site uses.`,
    );
  // Tells the outbox whether a new address gets its confirmation.
  Object.assign(process.env, mailEnvironment(readSmtpUrl(settings.smtpUrl, settings.publicUrl)));
  await ensure(prismaClient, (line) => console.error(line), stopSignal());
  await withExistingDatabase(settings, (url) =>
    withPrisma(url, async (database) => {
      if (subcommand === undefined) await list(database);
      else console.log(await subcommand(database, await selectAccount(database, address!), siteAddress(settings)));
    }),
  );
}

async function changeLanguage(command: 'add-language' | 'remove-language', language: string): Promise<void> {
  const settings = readSettings(process.env, { signs: false });
  const stopping = stopSignal();
  // Imported late, so that an operator can get back into an account on a machine where the judge does not load.
  const { addLanguage, removeLanguage } = await import('./operator/language-commands.ts');
  if (command === 'add-language') await addLanguage(language, settings, console.log, stopping);
  else removeLanguage(language, settings, console.log);
}

async function selectAccount(database: PrismaClient, typed: string): Promise<Account> {
  const email = plainEmail(typed);
  const account = await database.account.findUnique({ where: { email } });
  if (account !== null) return account;
  const everybody = await database.account.findMany({ select: { email: true } });
  const close = closeAddresses(
    email,
    everybody.map((one) => one.email),
  );
  const advice =
    close.length > 0 ? `did you mean ${close.join(' or ')}?` : `${commandLine('operator', 'list')} shows all accounts.`;
  throw new OperatorError(`no account found for ${email}; ${advice}`);
}

/** From the environment, or else from the last start, so that a locked-out operator need not remember its settings. */
function siteAddress({ publicUrl, dataDir }: Settings): string {
  const isSaid = Boolean(process.env.PUBLIC_URL || process.env.PORT);
  return isSaid ? publicUrl : (readNote(dataDir, 'site-address') ?? publicUrl);
}

async function list(database: PrismaClient): Promise<void> {
  const accounts = await database.account.findMany({
    where: { demo: false },
    orderBy: [{ operator: 'desc' }, { email: 'asc' }],
    include: { memberships: { where: { leftAt: null }, select: { role: true } } },
  });
  if (accounts.length === 0) console.log('No accounts yet.');
  const width = Math.max(0, ...accounts.map(({ email }) => email.length));
  for (const account of accounts) {
    const role = account.removedAt === null ? roleWords(account) : 'Removed';
    console.log(`${role.padEnd(20)}  ${account.email.padEnd(width)}  ${account.name}`);
  }
}

await runCommand(main);
process.exit(0); // `stopSignal` keeps the channel to the bootstrap open.
