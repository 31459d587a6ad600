import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { type Build, chooseBuild, thisMachine } from './builds/choose-build.ts';
import type { Watching } from './builds/fetch-build.ts';
import { serverEnvironment, type User } from './builds/probe.ts';
import { programsOfOtherMajor } from './builds/version.ts';

export interface Programs {
  build: Build;
  postgres: string;
  initdb: string;
  /** The user that the server runs as. Undefined means our own. */
  user: User | undefined;
  environment: NodeJS.ProcessEnv;
  /**
   * The data directory's path for a server started inside it. If the system allows, the path needs no access to the
   * parent folders.
   */
  seenFromInside(directory: string): string;
}

/** Finds or fetches the server's programs, and finds the user to run them as. The data directory need not exist yet. */
export async function findPrograms(directory: string, watching?: Watching): Promise<Programs> {
  const other = programsOfOtherMajor(directory);
  const user = process.getuid?.() === 0 ? serverUser(directory) : undefined;
  const build = other === undefined ? await chooseBuild({ ...thisMachine(user), ...watching }) : oldBuild(other, user);
  return {
    build,
    postgres: join(build.bin, 'postgres'),
    initdb: join(build.bin, 'initdb'),
    user,
    environment: serverEnvironment(),
    seenFromInside: (inside) => (process.platform === 'linux' ? '/proc/self/cwd' : inside),
  };
}

function oldBuild(bin: string, user: User | undefined): Build {
  if (user && spawnSync(join(bin, 'postgres'), ['--version'], { cwd: '/', ...user }).status !== 0)
    throw new OperatorError(
      `the database’s user (uid ${user.uid}) cannot run ${bin}/postgres; install it where every user can.`,
    );
  return { bin, title: `from ${bin}`, passedOver: [] };
}

/**
 * PostgreSQL does not run as root. An existing cluster keeps its owner. A new one gets a dedicated account, created if
 * missing.
 */
function serverUser(directory: string): User {
  if (existsSync(directory)) {
    const { uid, gid } = statSync(directory);
    if (uid !== 0) return { uid, gid };
  }
  const account = lookUp('quorum-dojo') ?? lookUp('postgres') ?? create('quorum-dojo');
  if (account) return account;
  throw new OperatorError(
    'PostgreSQL cannot run as root, and creating a system user for it failed; run as another user, or set DATABASE_URL.',
  );
}

function lookUp(name: string): User | undefined {
  const [uid, gid] = ['-u', '-g'].map((flag) => spawnSync('id', [flag, name], { encoding: 'utf8' }));
  return uid?.status === 0 && gid?.status === 0 ? { uid: Number(uid.stdout), gid: Number(gid.stdout) } : undefined;
}

function create(name: string): User | undefined {
  spawnSync('useradd', ['--system', '--user-group', '--no-create-home', '--shell', '/usr/sbin/nologin', name]);
  if (!lookUp(name)) spawnSync('adduser', ['-S', '-D', '-H', '-s', '/sbin/nologin', name]);
  return lookUp(name);
}
