// @slow
/** The command against real servers. Each test takes about 15 s, most of it waiting, so they run side by side. */
import { execFileSync } from 'node:child_process';
import { describe, expect, test, vi } from 'vitest';
import { applied } from '#content/testing/mutants.ts';
import { type Program, solutionsOf } from '#content/testing/solutions.ts';
import { type File, liveCommand, pathTo, longWait, processes } from '../testing/command.ts';
import { realServers } from '../testing/real-servers.ts';
import type { LiveResult } from './result.ts';

vi.setConfig({ maxConcurrency: 3, testTimeout: 300_000 });
const live = liveCommand<LiveResult>();

test('the live command names the package to install, and exits with 2', async () => {
  const { exited, printed } = live('election-on-etcd', { file: 'mine.ts', source: '' }, '');
  expect(await exited).toBe(2);
  expect(printed).toEqual({ stdout: '', stderr: expect.stringMatching(/^Cannot find etcd.* etcd-server .*\n$/) });
});

/** A mutant of a solution that takes two seconds to finish its work before it steps down. */
function lingering({ file, source }: Program): File {
  const mutant = `export class Candidate extends Right {
    constructor(env) {
      const lead = (token) => { leads = true; env.lead(token); };
      super({ ...env, lead, follow: () => leads && env.setTimer(2_000, env.follow) });
    }
  }`;
  return {
    file,
    source: `let leads = false;\n${applied([['export class Candidate', 'class Right']], source)}\n${mutant}`,
  };
}

for (const kata of ['election-on-etcd', 'election-on-zookeeper'])
  for (const server of realServers(kata))
    describe.concurrent(`${kata} against ${server.path}`, () => {
      const solutions = solutionsOf(kata);

      test.for(solutions)('the solution $file passes on a real server', async (solution, { expect }) => {
        const run = live(kata, solution, pathTo(server));
        const { code, result, stderr } = await run.ended();
        expect(result).toMatchObject({ kind: 'passed', server: { name: server.name }, overlaps: [], violations: [] });
        const kinds = result.events.map(({ kind }) => kind).join(' ');
        expect(kinds).toMatch(/lead .*killed .*lead .*paused .*lead .*resumed/);
        expect(stderr).toContain('without a sandbox');
        expect({ code, litter: run.litter() }).toEqual({ code: 0, litter: [] });
      });

      test('a mutant that steps down late leads beside its successor, and is fenced off', async ({ expect }) => {
        const { code, result } = await live(kata, lingering(solutions[0]!), pathTo(server)).ended();
        const { node } = result.events.find(({ kind }) => kind === 'paused')!;
        expect({ code, kind: result.kind }).toEqual({ code: 1, kind: 'failed' });
        expect(result.violations).toContainEqual({ rule: 'one-leader', message: expect.stringContaining(node) });
        expect(result.refused.find((refusal) => refusal.node === node)?.writes).toBeGreaterThan(1);
      });

      test.for(['SIGINT', 'SIGKILL'] as const)(
        '%s leaves nothing behind, not even a paused node',
        async (signal, { expect }) => {
          const { command, exited, litter } = live(kata, solutions[0]!, pathTo(server));
          const children = () => processes().filter(({ parent }) => parent === command.pid);
          await expect.poll(() => children().some(({ state }) => state.startsWith('T')), longWait).toBe(true);
          const groups = children().map(({ group }) => group);
          expect(litter()).toHaveLength(1);
          command.kill(signal);
          expect(await exited).toBe(signal === 'SIGINT' ? 130 : null);
          await expect.poll(() => processes().filter(({ group }) => groups.includes(group)), longWait).toEqual([]);
          expect(litter()).toEqual([]);
        },
      );
    });

const starting = (body: string): File => ({
  file: 'mine.ts',
  source: [
    "import { Environment } from './election-on-etcd';",
    'export class Candidate {',
    '  constructor(private env: Environment) {}',
    `  async start() { const { env } = this; ${body} }`,
    '}',
  ].join('\r\n'),
});

for (const server of realServers('election-on-etcd').slice(0, 1))
  describe.concurrent('a misbehaving solution', () => {
    const run = (file: File) => live('election-on-etcd', file, pathTo(server));
    const crash = (words: string) => ({ kind: 'crashed', line: 4, error: expect.stringContaining(words) });

    test.for([
      ['has a syntax error', 'let = ;', { kind: 'rejected', reason: 'syntax', line: 4 }],
      ['throws', 'throw new Error("no");', crash('Error: no')],
      ['throws in a timer', 'env.setTimer(1, () => env.nothing());', crash('is not a function')],
      ['ignores a rejection', 'env.etcd.leaseRevoke("5");', crash('LEASE_NOT_FOUND')],
      ['uses a global that the judge lacks', 'setTimeout(() => {});', crash('setTimeout does not exist here')],
      ['leads with a text', 'env.lead("1");', crash('lead needs a number')],
      ['never leads', '', { kind: 'failed', violations: [{ rule: 'a-leader-once-faults-stop' }] }],
      ['spins', 'while (env.id === "n1") await null;', { kind: 'exhausted', resource: 'time', node: 'n1' }],
      ['hoards', 'for (const all = []; ; ) all.push(new Array(1e6).fill(1));', { resource: 'memory' }],
      ['floods the server', 'for (;;) env.etcd.get("jobs");', { kind: 'exhausted', resource: 'calls' }],
    ] as const)('a solution that %s gets a clear result', async ([, body, expected], { expect }) => {
      expect(await run(starting(body)).ended()).toMatchObject({ code: 1, result: expected });
    });

    test('a solution in UTF-16 that floods its output gets a clear result', async ({ expect }) => {
      const { file, source } = starting('for (let n = 0; n < 1e6; n++) console.log("\\x1b[2J", n); env.lead(1);');
      const { result, stderr } = await run({ file, source: Buffer.from(`\uFEFF${String(source)}`, 'utf16le') }).ended();
      expect(result).toMatchObject({ kind: 'failed', violations: [{ rule: 'one-leader' }, { rule: 'tokens-rise' }] });
      expect(
        stderr
          .split('\n')
          .filter((line) => line.startsWith('n1'))
          .slice(99),
      ).toEqual(['n1: ␛[2J 99', 'n1 prints more, which is not shown.']);
    });

    test('a live run reports an internal error if its etcd server dies', async ({ expect }) => {
      const { command, printed, ended } = run(
        starting('console.log("up"); for (;;) await env.sleep(50).then(() => env.etcd.get("jobs"));'),
      );
      await expect.poll(() => printed.stderr, longWait).toContain('n1: up');
      const listed = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,comm='], { encoding: 'utf8' });
      process.kill(Number(new RegExp(String.raw`(\d+) +${command.pid} +\S*etcd`).exec(listed)![1]), 'SIGKILL');
      const result = { kind: 'internal-error', message: expect.stringContaining('etcd ended (SIGKILL)') };
      expect(await ended()).toMatchObject({ code: 70, result });
    });
  });
