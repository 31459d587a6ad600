// @slow
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempDisposableSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../../..');
const added = /cap_add: \[(.+)\]/.exec(readFileSync(join(root, 'compose.yaml'), 'utf8'))![1]!;
const asInCompose = ['--no-new-privs', `--bounding-set=-all,+${added.toLowerCase().replaceAll(', ', ',+')}`];
/** Only root can drop its rights, and must then still reach this checkout. */
const canTry = spawnSync('setpriv', [...asInCompose, 'test', '-w', root]).status === 0;

test('a worker with only the rights of compose.yaml judges Go, and leaves no files @go', ({ skip }) => {
  skip(!canTry, 'This user cannot imitate a container.');
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-container-'));
  chmodSync(scratch.path, 0o755);
  const grade = ['ops/commands/grade.ts', 'raft-election', 'content/katas/raft-election/solutions/after-func.go'];
  const { stdout, stderr } = spawnSync('setpriv', [...asInCompose, process.execPath, ...grade, '--schedules', '1'], {
    cwd: root,
    env: { ...process.env, TMPDIR: scratch.path },
    encoding: 'utf8',
  });
  expect(stdout, stderr).toContain('Passed');
  expect(readdirSync(scratch.path).filter((name) => name.startsWith('dojo-go-'))).toEqual([]);
});
