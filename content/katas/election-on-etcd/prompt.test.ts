import { afterEach, expect, test, vi } from 'vitest';
import { importSolution, readExample } from '#content/testing/prompt-example.ts';
import type * as Api from './api.d.ts';

const { rows, read } = await readExample('election-on-etcd');
const { Candidate } = await importSolution<typeof Api>('election-on-etcd', 'one-key.ts');

afterEach(() => void vi.useRealTimers());

test('a solution sends the example’s calls, and leads and follows when the example says', async () => {
  vi.useFakeTimers({ now: 0 });
  const msOf = (cell: string): number => Number(cell.replace(',', ''));
  const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
  const TTL = Number(read(/The TTL is (\d) s/)[0]);
  const sent: [string, number][] = [];
  const answering = (name: string, answer: object) => async () => {
    const answeredAt = rows[sent.push([name, Date.now()]) - 1]?.[1];
    await (answeredAt ? sleep(msOf(answeredAt) - Date.now()) : new Promise(() => undefined));
    return answer;
  };
  const answers = {
    leaseGrant: { ID: '1', TTL },
    leaseKeepAlive: { ID: '1', TTL },
    txn: { succeeded: true },
    leaseRevoke: {},
  };
  const etcd = Object.fromEntries(Object.entries(answers).map(([name, answer]) => [name, answering(name, answer)]));
  const changes: number[] = [];
  const change = (): void => void changes.push(Date.now());
  const candidate = new Candidate({
    id: 'a',
    election: 'jobs',
    ttl: TTL,
    etcd: etcd as unknown as Api.Etcd,
    lead: change,
    follow: change,
    sleep,
    now: () => Date.now(),
    random: () => 0,
    clearTimer: (timer) => clearTimeout(timer),
    setTimer: (ms, callback) => Number(setTimeout(callback, ms)),
  });
  void candidate.start();
  await vi.advanceTimersByTimeAsync(2 * TTL * 1_000);

  expect(sent.slice(0, rows.length)).toEqual(rows.map(([at, , call]) => [/\w+/.exec(call!)![0], msOf(at!)]));
  expect(changes).toEqual(read(/leads from ([\d,]+).*follows by ([\d,]+)/s).map(msOf));
});
