// @slow
/** The command against a real Redis and the built-in PostgreSQL. Each test takes about 5 s. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import type { Result } from '../outcome.ts';
import { type File, liveCommand, pathTo, longWait, processes } from '../testing/command.ts';
import { realServers } from '../testing/real-servers.ts';
import type { Findings } from './findings.ts';

vi.setConfig({ testTimeout: 300_000 });
const live = liveCommand<Result<Findings>>();

/** Each with the rule that it breaks here, which need not be the one that the judge names first. */
const mutants = {
  'payments-on-redis': {
    'reads-then-sets': 'one-create-at-a-time',
    'no-downstream-key': 'money-moves-once-per-key',
    'answer-removes-the-ttl': 'keys-expire',
    'releases-after-a-decline': 'declined-is-final',
  },
  'idempotent-payments': {
    'check-then-act-twice-the-money': 'money-moves-once-per-key',
    'takes-over-and-charges-anew': 'money-moves-once-per-key',
    'hash-never-compared': 'other-body-refused',
    'waits-for-ever': 'every-request-answered',
  },
};

const cases = Object.entries(mutants).flatMap(([kata, rules]) =>
  realServers(kata).map((server) => ({ kata, rules, server })),
);
if (cases.length === 0) test.skip('payments run against a real store @full');

describe.each(cases)('$kata against $server.path', ({ kata, rules, server }) => {
  const solutions = solutionsOf(kata);

  test.for(solutions)('the solution $file passes on a real server', async (solution) => {
    const run = live(kata, solution, pathTo(server));
    const { code, result } = await run.ended();
    expect(result).toMatchObject({ kind: 'passed', server: { name: server.name }, violations: [] });
    expect(result.charges.map(({ key, amount }) => `${key} ${amount}`)).toEqual(['A 500', 'B 500', 'C 300', 'A 700']);
    expect(result.steps.flatMap(({ answers }) => answers)).toContainEqual({ node: 's1', kind: 'killed' });
    expect({ code, litter: run.litter() }).toEqual({ code: 0, litter: [] });
  });

  test.for(Object.entries(rules))('the mutant %s breaks %s', async ([name, rule]) => {
    const { code, result } = await live(kata, await mutantOf(kata, name), pathTo(server)).ended();
    expect({ code, kind: result.kind }).toEqual({ code: 1, kind: 'failed' });
    expect(result.violations.map((violation) => violation.rule)).toContain(rule);
  });

  test.for(['SIGINT', 'SIGKILL'] as const)(
    '--keep serves requests until %s, and leaves nothing behind',
    async (signal) => {
      const { command, printed, exited, litter } = live(kata, solutions[0]!, pathTo(server), '--keep');
      onTestFinished(() => void command.kill('SIGKILL'));
      const starts = () => [...printed.stderr.matchAll(/pid (\d+)\) serves (\S+)/g)];
      async function pay(at: number, body = '{"amount":5,"currency":"eur","card_token":"mine"}') {
        const headers = { 'idempotency-key': 'A', connection: 'close' };
        const response = await fetch(starts()[at]![2]!, { method: 'POST', headers, body });
        return { status: response.status, body: (await response.json()) as unknown };
      }

      await expect.poll(starts, longWait).toHaveLength(2);
      const first = await pay(0);
      expect(first.body).toMatchObject({ id: 'ch_1' });
      expect(await pay(1, ' '.repeat(1e6))).toMatchObject({ status: 413 });
      process.kill(Number(starts()[0]![1]), 'SIGKILL');
      await expect.poll(starts, longWait).toHaveLength(3);
      expect([await pay(0), await pay(1)]).toEqual([first, first]);
      expect(printed.stderr.match(/charged .*/g)).toEqual(['charged 5 cents (eur) as ch_1 for key A']);

      const groups = processes().flatMap(({ parent, group }) => (parent === command.pid ? group : []));
      command.kill(signal);
      expect(await exited).toBe(signal === 'SIGINT' ? 0 : null);
      await expect.poll(() => processes().filter(({ group }) => groups.includes(group)), longWait).toEqual([]);
      expect(litter()).toEqual([]);
      expect(JSON.parse(printed.stdout)).toMatchObject({ kind: 'passed' });
    },
  );
});

const handling = (body: string): File => ({
  file: 'mine.js',
  source: `export async function handlePayment(request, env) {\n${body}\n}`,
});

describe.each(cases.slice(0, 1))('a misbehaving handler', ({ kata, server }) => {
  const crash = (words: string) => ({ kind: 'crashed', error: expect.stringContaining(words) });

  test.for([
    ['throws', 'throw new Error("no");', { ...crash('Error: no'), line: 2 }],
    ['returns nothing', '', crash('must return a status')],
    ['misuses the store', 'await (env.redis ?? env.store).get(5);', { ...crash('TypeError: The key is'), line: 2 }],
    ['uses a global that the judge lacks', 'setTimeout(() => {});', crash('setTimeout does not exist here')],
    ['waits for nothing', 'await new Promise(() => {});', { violations: [{ rule: 'every-request-answered' }] }],
    ['spins', 'for (;;) await null;', { kind: 'exhausted', resource: 'time' }],
  ] as const)('a handler that %s gets a clear result', async ([, body, result]) => {
    expect(await live(kata, handling(body), pathTo(server)).ended()).toMatchObject({ code: 1, result });
  });
});
