// @slow
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { childNiceness } from '#grader/sandbox/confine/priority.ts';
import { siteFirst, workerNiceness } from './site-first.ts';

const lowered = Math.min(getPriority() + workerNiceness, 19);

function someProcess(): number {
  const child = spawn(process.execPath, ['-e', 'process.stdin.resume()'], { detached: true });
  onTestFinished(() => void child.kill());
  return child.pid!;
}

it('a worker gets a lower CPU priority than a site on the same machine', () => {
  const pid = someProcess();
  siteFirst(['web', 'worker'], 'low')('worker', pid);
  expect(getPriority(pid)).toBe(lowered);
});

it('the site, and a worker on its own, keep their priority', () => {
  const pid = someProcess();
  siteFirst(['web', 'worker'], 'low')('web', pid);
  siteFirst(['worker'], 'low')('worker', pid);
  expect(getPriority(pid)).toBe(getPriority());
});

it('a worker keeps its priority if the operator asks for that', () => {
  const pid = someProcess();
  siteFirst(['web', 'worker'], 'normal')('worker', pid);
  expect(getPriority(pid)).toBe(getPriority());
});

it('a worker’s children get a still lower priority, but only if the worker’s is lowered', () => {
  expect([-5, 0, 5, 10].map(childNiceness)).toEqual([-5, 0, 15, 19]);
});

const script = join(import.meta.dirname, 'testing/judge-processes.ts');
const nobody = { uid: 65_534, gid: 65_534 };
const mayBeNobody = process.getuid?.() === 0 && spawnSync(process.execPath, ['--check', script], nobody).status === 0;

const threadsOf = (pid: number): number[] => readdirSync(`/proc/${pid}/task`).map(Number);
const parentOf = (pid: number): number =>
  Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]);
const sessionNiceness = (pid: number): number => Number(readFileSync(`/proc/${pid}/autogroup`, 'utf8').split(' ')[2]);

const users = [{ who: 'this user', user: {} }, ...(mayBeNobody ? [{ who: 'an ordinary user', user: nobody }] : [])];

it.for(users)(
  'every thread in the judge’s processes gets a lower priority, for $who',
  { timeout: 120_000 },
  async ({ user }, { skip }) => {
    skip(process.platform !== 'linux', 'It needs /proc.');
    const started = spawn(process.execPath, [script], { ...user, stdio: ['pipe', 'pipe', 'inherit'] });
    onTestFinished(async () => {
      const closed = once(started, 'close');
      started.stdin.end();
      await closed;
    });
    const [line] = (await once(createInterface({ input: started.stdout }), 'line')) as [string];
    const { worker, children } = JSON.parse(line) as { worker: number; children: number[] };
    const keepers = children.map(parentOf).filter((pid) => pid !== worker);
    const nicenessesOf = (pids: number[]) => [...new Set(pids.flatMap(threadsOf).map((one) => getPriority(one)))];
    expect(nicenessesOf([worker])).toEqual([lowered]);
    expect(nicenessesOf([...children, ...keepers])).toEqual([childNiceness(lowered)]);

    if (!existsSync('/proc/self/autogroup')) return;
    // Without a keeper, a child stays in the worker's session.
    const ofChild = keepers.length > 0 ? childNiceness(lowered) : workerNiceness;
    await expect
      .poll(() => [worker, ...children].map(sessionNiceness), { timeout: 30_000 })
      .toEqual([workerNiceness, ofChild, ofChild, ofChild]);
  },
);
