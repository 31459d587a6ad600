/**
 * PostgreSQL cannot open the files of another major version. The way across is a backup, which holds rows and not
 * files.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';

export const builtInMajor = '18';

/** The major version that made a cluster; `undefined` if there is none. */
function clusterMajor(directory: string): string | undefined {
  try {
    return /^\d+/.exec(readFileSync(join(directory, 'PG_VERSION'), 'utf8'))?.[0];
  } catch {
    return undefined;
  }
}

/**
 * `undefined` if the built-in programs can open the cluster. Otherwise the folder of programs that OLD_POSTGRES names,
 * or an OperatorError that says what to do. It only reads.
 */
export function programsOfOtherMajor(directory: string): string | undefined {
  const found = clusterMajor(directory);
  if (found === undefined || found === builtInMajor) return undefined;
  const given = process.env.OLD_POSTGRES;
  if (!given)
    throw new OperatorError(
      [
        `${directory} holds data of PostgreSQL ${found}, which the built-in PostgreSQL ${builtInMajor} cannot open. Nothing was changed. To move the data:`,
        `  1. Install PostgreSQL ${found} (postgresql=${found} from conda-forge, or postgresql-${found} from apt.postgresql.org), and back up with its bin folder:`,
        `     OLD_POSTGRES=/usr/lib/postgresql/${found}/bin ${commandLine('backup', 'move.dojo.gz')}`,
        `     Skip this if you made a backup after the site last ran, and use that file in step 3.`,
        `  2. mv ${shellWord(directory)} ${shellWord(`${directory}-${found}`)}`,
        `  3. ${commandLine('restore', 'move.dojo.gz')}`,
      ].join('\n'),
    );
  const folder = resolve(process.env.INIT_CWD ?? process.cwd(), given);
  const { stdout } = spawnSync(join(folder, 'postgres'), ['--version'], { encoding: 'utf8' });
  if (/\) (\d+)/.exec(stdout ?? '')?.[1] !== found)
    throw new OperatorError(`OLD_POSTGRES must be the bin folder of PostgreSQL ${found}, and ${folder} is not.`);
  return folder;
}

export const shellWord = (path: string): string =>
  /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`;
