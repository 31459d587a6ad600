import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { explainLoadFailure, whyNoJudge } from './why-no-judge.ts';

it('the start-up check reports nothing if the judge loads', () => {
  expect(whyNoJudge()).toBeUndefined();
});

it.each([
  ["/lib/x86_64-linux-gnu/libc.so.6: version `GLIBC_2.34' not found (required by isolated-vm.node)", 'GLIBC_2.34'],
  ["/lib64/libstdc++.so.6: version `GLIBCXX_3.4.30' not found (required by isolated-vm.node)", 'GLIBCXX_3.4.30'],
])('on an older Linux, the error names the missing library: %s', (complaint, library) => {
  expect(explainLoadFailure(complaint)).toBe(
    `the judge needs ${library}, which this system lacks; use Debian 12, Ubuntu 22.04 or later, on the machine or in a container.`,
  );
});

it('the error for a damaged installation says to delete node_modules', () => {
  expect(explainLoadFailure("Cannot find module 'isolated-vm'\nRequire stack:\n- [eval]")).toBe(
    "the judge does not load (Cannot find module 'isolated-vm'); delete node_modules and try again.",
  );
});

it('start-up fails with a one-line error on a system that the judge has no build for @slow', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-no-judge-'));
  // The loader then looks for its builds in this folder, which has none.
  writeFileSync(join(folder, 'package.json'), '{}');
  const start = spawnSync(process.execPath, [join(import.meta.dirname, '../../ops/start.ts')], {
    env: { ...process.env, ISOLATED_VM_PREBUILD: folder, DATA_DIR: folder },
    encoding: 'utf8',
    timeout: 60_000,
  });
  rmSync(folder, { recursive: true });
  expect([start.status, start.stdout]).toEqual([1, '']);
  expect(start.stderr).toMatch(/^quorum-dojo: the judge has no build for \w+ on \w+; use [^\n]+ container\.\n$/);
});
