import { spawnSync } from 'node:child_process';
import { matchesGlob } from 'node:path';
import { expect, test } from 'vitest';
import { checkedVersions } from '#contract/installation/insides.ts';
import { goRelease } from '#grader/sandbox/go/toolchain/index.ts';
import { root } from '#ops/build/root.ts';
import { builtInMajor } from '#prisma/embedded/builds/version.ts';
import { captures, textOf } from './manual/testing/pages.ts';

const workflow = '.github/workflows/ci.yml';

test('the workflow passes actionlint', ({ skip }) => {
  const { error, status, stdout, stderr } = spawnSync('actionlint', [workflow], { cwd: root, encoding: 'utf8' });
  skip(error !== undefined, 'It needs actionlint.');
  expect(status, stdout + stderr).toBe(0);
});

test('the workflow installs the Go and the PostgreSQL that the code asks for', () => {
  expect(textOf(workflow)).toContain(`go-version: ${goRelease}\n`);
  expect(textOf(workflow)).toContain(` postgresql-${builtInMajor}\n`);
});

test('a library whose internals we rely on cannot hold up the routine updates', () => {
  const excluded = captures(textOf('.github/dependabot.yml'), /^ +- '?([\w@/*-]+)'?$/gm);
  const libraries = Object.keys(checkedVersions).filter((name) => name !== 'V8');
  expect(libraries.filter((name) => !excluded.some((pattern) => matchesGlob(name, pattern)))).toEqual([]);
});
