import { spawn } from 'node:child_process';
import { getPriority } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { siteFirst, workerNiceness } from './site-first.ts';

function someProcess(): number {
  const child = spawn(process.execPath, ['-e', 'process.stdin.resume()'], { detached: true });
  onTestFinished(() => void child.kill());
  return child.pid!;
}

it('a worker gives way to a site on the same machine', () => {
  const pid = someProcess();
  siteFirst(['web', 'worker'])('worker', pid);
  expect(getPriority(pid)).toBe(Math.max(workerNiceness, getPriority()));
});

it('the site, and a worker on its own, keep their priority', () => {
  const pid = someProcess();
  siteFirst(['web', 'worker'])('web', pid);
  siteFirst(['worker'])('worker', pid);
  expect(getPriority(pid)).toBe(getPriority());
});
