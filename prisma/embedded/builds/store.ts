/**
 * Where fetched builds are kept: outside DATA_DIR and the code, so that one copy serves every installation, clone and
 * release. A build gets its name only once it is whole, so an interrupted or concurrent fetch leaves no partial one.
 */
import { execFile } from 'node:child_process';
import * as fs from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { isAlive } from '#prisma/process-identity.ts';
import type { Environment } from './source.ts';

export interface Stores {
  /** Searched for a kept build, in this order. */
  read: readonly string[];
  /** The first of these that we can write to gets a new build. */
  write: readonly string[];
}

/** Under root the server runs as another user, who may be unable to enter root's home or the checkout. */
const shared = '/var/lib/quorum-dojo';

export function storesOf(env: Environment, isRoot: boolean, program: 'postgresql' | 'go' = 'postgresql'): Stores {
  // For a user who has no home folder.
  const inCheckout = join(import.meta.dirname, `../../../.data-${program}`);
  if (isRoot) return { read: [shared, inCheckout], write: [shared, inCheckout] };
  const homes = [env.QUORUM_DOJO_HOME || [], defaultHome()].flat();
  const own = [...homes.map((home) => resolve(env.INIT_CWD ?? '.', home, program)), inCheckout];
  // The Docker image's build fetches as root.
  return { read: [...own, shared], write: own };
}

function defaultHome(): string[] {
  try {
    return [join(homedir(), '.quorum-dojo')];
  } catch {
    return []; // HOME is unset, and the system does not know this user.
  }
}

/** Creates the first store that we can write to. Throws if there is none. */
export function openStore({ write }: Stores): string {
  for (const store of write)
    try {
      fs.mkdirSync(store, { recursive: true });
      fs.accessSync(store, fs.constants.W_OK);
      fs.chmodSync(store, 0o755);
      return store;
    } catch {
      continue;
    }
  throw new Error(`this user cannot write to ${write.join(' or ')}`);
}

/**
 * Moves the build that `fetch` makes in a scratch folder to `place`, inside `store`. It replaces a damaged build there,
 * but not one that `works`: another command was faster, and may be running it.
 */
export async function keepBuild(
  { store, place }: { store: string; place: string },
  fetch: (scratch: string) => Promise<string>,
  works: () => boolean,
): Promise<void> {
  removeAbandoned(store);
  const scratch = fs.mkdtempSync(join(store, `fetching-${process.pid}-`));
  try {
    const build = await fetch(scratch);
    openToEveryone(build);
    // After a power cut, the name must not stand for files that never reached the disk.
    await new Promise((flushed) => execFile('sync', ['-f', build], flushed));
    if (fs.existsSync(place) && !works()) fs.renameSync(place, join(scratch, 'damaged'));
    try {
      fs.renameSync(build, place);
    } catch (error) {
      if (!fs.existsSync(place)) throw error;
    }
  } finally {
    remove(scratch);
  }
}

/** Whatever the umask is, the server's user must be able to read the build, and only its owner to change it. */
function openToEveryone(path: string): void {
  const found = fs.lstatSync(path);
  if (found.isSymbolicLink()) return;
  fs.chmodSync(path, found.mode & 0o100 ? 0o755 : 0o644);
  if (found.isDirectory()) for (const name of fs.readdirSync(path)) openToEveryone(join(path, name));
}

/** Removes what killed commands left behind. */
function removeAbandoned(store: string): void {
  for (const name of fs.readdirSync(store)) {
    const pid = Number(/^fetching-(\d+)-/.exec(name)?.[1]);
    if (pid > 0 && !isAlive(pid)) remove(join(store, name));
  }
}

function remove(folder: string): void {
  try {
    fs.rmSync(folder, { recursive: true, force: true });
  } catch {
    // A killed command's package manager may still be writing there. The next fetch tries again.
  }
}
