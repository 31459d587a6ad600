/** What the two places that we fetch PostgreSQL from have in common. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface Fetching {
  /** An empty folder, which is deleted afterwards. */
  scratch: string;
  /** Where the build will be moved once it is whole. */
  place: string;
  env: Environment;
  signal: AbortSignal;
}

export interface Source {
  name: string;
  /** The name under which its build is kept. */
  folder: string;
  /** Undefined if this machine can fetch from it. */
  whyUnavailable(env: Environment): string | undefined;
  /** Resolves to the build: a folder below `scratch` that contains `bin`. Throws a reason of one line. */
  fetch(fetching: Fetching): Promise<string>;
}

/** The folders on PATH that hold this program. Relative ones would depend on where the command was typed. */
export const foldersWith = (program: string, env: Environment): string[] =>
  (env.PATH ?? '').split(delimiter).filter((folder) => isAbsolute(folder) && isProgram(join(folder, program)));

function isProgram(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Runs a package manager silently, and returns its output. If it fails, throws the line that `complaint` matches first. */
export async function runQuietly(
  [program, ...args]: [string, ...string[]],
  { cwd, env, signal, complaint }: { cwd: string; env: Environment; signal: AbortSignal; complaint: RegExp },
): Promise<string> {
  signal.throwIfAborted();
  // In its own process group, Ctrl-C reaches only us. Otherwise its death would look like a reason to try elsewhere.
  const child = spawn(program, args, {
    cwd,
    env: env as NodeJS.ProcessEnv,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text));
  const kill = () => {
    try {
      process.kill(-child.pid!, 'SIGKILL');
    } catch {
      // It has already exited.
    }
  };
  signal.addEventListener('abort', kill);
  const [code, killer] = await once(child, 'close').finally(() => signal.removeEventListener('abort', kill));
  signal.throwIfAborted();
  if (code === 0) return output;
  const said = complaint.exec(output)?.[1] ?? output.trim().split('\n').at(-1);
  throw new Error(said || `${program} ended with ${killer ?? `exit code ${code}`}`);
}
