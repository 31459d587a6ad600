import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '#ops/build/root.ts';
import { type CheckedProject, checkedVersions, mismatch, requireCheckedVersion } from './insides.ts';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

function installedVersion(project: CheckedProject): string {
  if (project === 'V8') return process.versions.v8;
  return (JSON.parse(read(`node_modules/${project}/package.json`)) as { version: string }).version;
}

test.each(Object.keys(checkedVersions) as CheckedProject[])('%s has the version that we checked', (project) => {
  // Not within `expect`, which would shorten the message.
  requireCheckedVersion(project, installedVersion(project));
  const later = `${checkedVersions[project]}1`;
  expect(() => requireCheckedVersion(project, later)).toThrow(
    `${project}: it expected version ${checkedVersions[project]}, but found ${later}. See docs/develop/dependencies.md.`,
  );
});

// Node.js refuses an unknown flag on its command line, but carries on if a running process sets one.
test('V8 has the flags that the sandbox and the server set', () => {
  const listed = execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' });
  const unknownIn = (source: string): string[] =>
    (source.match(/--[a-z][a-z-]+/g) ?? []).filter(
      (flag) => !process.allowedNodeEnvironmentFlags.has(flag) && !listed.includes(` ${flag.replace('--no-', '--')} (`),
    );
  expect(unknownIn('--no-lazy --no-such-flag')).toEqual(['--no-such-flag']);
  for (const file of [
    'grader/sandbox/child/child.ts',
    'grader/sandbox/child/v8-flags.ts',
    'grader/sandbox/processes/sandbox-process.ts',
    'ops/server/process-tuning.ts',
  ]) {
    const unknown = unknownIn(read(file));
    expect(unknown, mismatch('V8', `the flags in ${file}`, `no ${unknown.join(' or ')}`)).toEqual([]);
  }
});
