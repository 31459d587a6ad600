/** Tells whether a folder holds a PostgreSQL that can serve as the built-in one. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { minuteMs } from '#contract/time-units.ts';
import { builtInMajor } from './version.ts';

export interface User {
  uid: number;
  gid: number;
}

export type Probe = { kind: 'works'; version: string } | { kind: 'unfit'; why: string };

/** Inherits nothing from us but the path, so no secret reaches the server and its messages stay in English. */
export const serverEnvironment = (): NodeJS.ProcessEnv =>
  ({ PATH: process.env.PATH ?? '/usr/bin:/bin', LC_ALL: 'C', TZ: 'UTC' }) as unknown as NodeJS.ProcessEnv;

/** Unlike `--version`, this also loads the time zone data, which a server needs and a damaged installation may lack. */
const askVersion = ['-C', 'server_version', '-D', '/', '-c', 'config_file=/dev/null', '-c', 'timezone=UTC'];

/** Runs the programs in `bin` as `user`, or as ourselves. It takes about 20 ms and writes nothing. */
export function probe(bin: string, user: User | undefined): Probe {
  const run = (program: string, args: string[]): { said: string; failure?: string } => {
    const options = { cwd: '/', env: serverEnvironment(), timeout: minuteMs, ...user };
    const { status, signal, error, stdout, stderr } = spawnSync(join(bin, program), args, options);
    if (status === 0) return { said: String(stdout).trim() };
    const code = (error as NodeJS.ErrnoException | undefined)?.code;
    if (code === 'ENOENT') return { said: '', failure: `it has no ${program} that runs on this machine` };
    if (code === 'EACCES' && user)
      return { said: '', failure: `the database’s user (uid ${user.uid}) cannot run its ${program}` };
    const why = code ?? (String(stderr).trim().split('\n').at(-1) || (signal ?? `exit code ${status}`));
    return { said: '', failure: `its ${program} does not run (${why})` };
  };
  const server = run('postgres', askVersion);
  if (server.failure !== undefined) return { kind: 'unfit', why: server.failure };
  const version = server.said.split(/\s/)[0]!;
  // A beta, such as 18beta1, has another file format than the releases.
  if (!version.startsWith(`${builtInMajor}.`))
    return { kind: 'unfit', why: `it is version ${version || 'unknown'}, not ${builtInMajor}` };
  const { failure } = run('initdb', ['--version']);
  return failure === undefined ? { kind: 'works', version } : { kind: 'unfit', why: failure };
}
