/** Loads the judge of another commit, to measure against. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { createJudge } from '../judge.ts';

export interface EarlierJudge {
  /** The abbreviated hash. */
  commit: string;
  createJudge: typeof createJudge;
}

const root = join(import.meta.dirname, '../..');

/** Undefined if there is no such commit, or it has no judge. Its files are removed when this process exits. */
export async function checkOut(name: string): Promise<EarlierJudge | undefined> {
  const commit = resolve(`${name}^{commit}`);
  if (!commit || !resolve(`${commit}:grader/judge.ts`)) return undefined;
  // Inside the project, so that both judges use the same installed packages.
  const folder = mkdtempSync(join(root, '.bench-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
  const archive = join(folder, 'judge.tar');
  execFileSync('git', ['archive', '--output', archive, commit, 'grader', 'content', 'package.json'], { cwd: root });
  execFileSync('tar', ['-xf', archive], { cwd: folder });
  const judge = (await import(join(folder, 'grader/judge.ts'))) as Pick<EarlierJudge, 'createJudge'>;
  return { commit, createJudge: judge.createJudge };
}

function resolve(name: string): string | undefined {
  const found = spawnSync('git', ['rev-parse', '--verify', '--short', '--end-of-options', name], {
    cwd: root,
    encoding: 'utf8',
  });
  return found.status === 0 ? found.stdout.trim() : undefined;
}
