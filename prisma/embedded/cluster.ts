import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Programs } from './programs.ts';

/** The role the platform connects as, and the name of its database. Not a superuser. */
export const role = 'quorum_dojo';

/**
 * Sorts by bytes and knows non-ASCII letters. It uses neither the machine's locales nor a build's ICU, so indexes stay
 * valid on every machine and in every build.
 */
const ownLocale = ['--encoding=UTF8', '--locale=C', '--locale-provider=builtin', '--builtin-locale=C.UTF-8'];

/** The superuser cannot connect over the network. The files' owner can always use `postgres --single`. */
const hostBasedAccess = `host all ${role} 127.0.0.1/32 scram-sha-256\n`;

/**
 * Creates a cluster with one role and one database. It is built in a sibling folder and moved when complete, so a
 * killed start leaves nothing that looks like a cluster. Errors carry PostgreSQL's own message.
 */
export async function initialiseCluster(
  programs: Programs,
  options: { directory: string; password: string },
  locale: readonly string[] = ownLocale,
): Promise<void> {
  const growing = `${options.directory}.new`;
  rmSync(growing, { recursive: true, force: true });
  mkdirSync(growing, { mode: 0o700 });
  if (programs.user) chownSync(growing, programs.user.uid, programs.user.gid);
  const inside = programs.seenFromInside(growing);
  const run = async (program: string, args: string[], input: string): Promise<void> => {
    try {
      const child = spawn(program, args, { cwd: growing, env: programs.environment, ...programs.user });
      // If it ends before it reads, its exit code says so.
      child.stdin.on('error', () => {}).end(input);
      const [[code], ...output] = await Promise.all([once(child, 'close'), text(child.stdout), text(child.stderr)]);
      if (code !== 0) throw new Error(output.join(''));
    } catch (cause) {
      rmSync(growing, { recursive: true, force: true });
      throw new Error(`${program} failed:\n${(cause as Error).message}`, { cause });
    }
  };
  await run(
    programs.initdb,
    ['-D', inside, '--username=postgres', '--auth=reject', ...locale, '--no-instructions'],
    '',
  );
  // Without exit_on_error, a statement that fails would still end with exit code 0.
  await run(
    programs.postgres,
    ['--single', '-D', inside, '-c', 'exit_on_error=on', 'postgres'],
    `create role ${role} login createdb password '${options.password}'\ncreate database ${role} owner ${role}\n`,
  );
  writeFileSync(join(growing, 'pg_hba.conf'), hostBasedAccess); // Keeps its owner and mode.
  renameSync(growing, options.directory);
}
