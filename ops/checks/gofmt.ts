import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** Names the files that gofmt would change or cannot parse. With `write`, it changes them instead. */
export function formatProblems(go: string, root: string, files: readonly string[], write: boolean): string[] {
  const env = { ...process.env, GOTOOLCHAIN: 'local', GOROOT: '' };
  const gofmt = join(execFileSync(go, ['env', 'GOROOT'], { env, encoding: 'utf8' }).trim(), 'bin/gofmt');
  const { stdout, stderr, error } = spawnSync(gofmt, [write ? '-w' : '-l', ...files], { cwd: root, encoding: 'utf8' });
  if (error) throw error;
  const linesOf = (text: string) => text.split('\n').filter(Boolean);
  return [...linesOf(stdout).map((file) => `${file} is not formatted. Run npm run format.`), ...linesOf(stderr)];
}
