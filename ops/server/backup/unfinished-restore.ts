/** What a killed restore leaves in a data directory. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';

/** A restore fills `growing`, whose empty cluster is first made in `seed`. One of the two exists until it ends. */
export function restoreFolders(dataDir: string): { growing: string; seed: string } {
  const growing = join(dataDir, 'postgres.restoring');
  return { growing, seed: `${growing}.new` };
}

/**
 * Throws rather than let an empty database take the place of the one that was being restored. If there is a database
 * already, it only warns. The caller holds the directory's lock, so no restore is running.
 */
export function noticeUnfinishedRestore(dataDir: string, warn: (line: string) => void): void {
  const left = Object.values(restoreFolders(dataDir)).filter((folder) => existsSync(folder));
  if (left.length === 0) return;
  if (!existsSync(join(dataDir, 'postgres')))
    throw new OperatorError(
      `a restore into ${dataDir} did not finish; run ${commandLine('restore', 'FILE')} again, or delete ${left.join(' and ')} to start with an empty site.`,
    );
  warn(
    `A restore into ${dataDir} did not finish, and this database does not come from it. If this is the database you want, delete ${left.join(' and ')}.`,
  );
}
