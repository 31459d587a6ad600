/** Holds the simulated etcd to what a real one answered, and tests what the recordings leave out. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { WatchResponse } from '../api.d.ts';
import type { Call, Store } from './calls.ts';
import { emptyStore, etcdService } from './service.ts';

/** Drives the service as a world would. Every lease ends `draw` seconds late. */
function serverAt(store: Store, draw: number) {
  const heard: { line: number; notice: WatchResponse }[] = [];
  return {
    heard,
    store: () => store,
    call(call: Call, now = 0, line = 0) {
      const expired = etcdService.expiresAt(store) <= now ? etcdService.expire(store, now) : { state: store };
      const step = etcdService.apply(expired.state, call, { now, line, client: 0, draw });
      heard.push(...(expired.notices ?? []), ...(step.notices ?? []));
      store = step.state;
      return step.answer;
    },
  };
}

type Data = Record<string, unknown>;
interface Recorded {
  at_ms: number;
  client: string;
  call: string;
  args: Data;
  answer: Data;
}

const folder = join(import.meta.dirname, '../recorded');
const names: Record<string, string> = { grant: 'leaseGrant', keepAlive: 'leaseKeepAlive', revoke: 'leaseRevoke' };
const errors: Record<number, string> = { 3: 'DUPLICATE_KEY', 5: 'LEASE_NOT_FOUND', 11: 'COMPACTED' };
/** In each recording, a lease outlived its TTL by more than 301 ms and at most 438 ms. */
const lateSeconds = 0.4;

const isInContract = ({ call, args }: Recorded): boolean =>
  call !== 'timeToLive' && !(call === 'grant' && 'ID' in args) && !(call === 'get' && 'revision' in args);

/** A recorded answer in the contract's shape. */
function expectedOf({ call, answer }: Recorded): Data {
  if (answer['error']) return { error: errors[(answer['error'] as { code: number }).code] };
  if (call === 'grant' || call === 'keepAlive') return { ID: answer['ID'], TTL: Number(answer['TTL']) || 0 };
  if (call !== 'watchEvent') return answer;
  const { canceled, compactRevision, revision, events } = answer;
  return canceled ? { canceled, code: 'COMPACTED', compactRevision } : { canceled: false, revision, events };
}

test.each(readdirSync(folder).filter((file) => file.endsWith('.json')))(
  'the simulated etcd answers as the real one did in %s',
  (file) => {
    const { steps } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as { steps: Recorded[] };
    const [first] = steps as [Recorded];
    // Revisions count by their difference, and leases by their identity.
    const server = serverAt(emptyStore(Number(first.answer['revision']) - (first.call === 'put' ? 1 : 0)), lateSeconds);
    const ids = new Map<unknown, string>();
    const ours = (data: Data): Data =>
      JSON.parse(JSON.stringify(data), (key, value) => (key === 'count' ? undefined : (ids.get(value) ?? value)));
    const told: { line: number; notice: Data }[] = [];

    for (const step of steps.filter(isInContract)) {
      const { call, args, at_ms, client } = step;
      const line = client.charCodeAt(0);
      if (call === 'watchEvent') {
        if (!step.answer['created']) told.push({ line, notice: ours(expectedOf(step)) });
        continue;
      }
      const answer = server.call({ name: names[call] ?? call, ...ours(args) } as Call, at_ms, line);
      if (call === 'grant' && 'ID' in answer) ids.set(step.answer['ID'], answer.ID);
      if (call !== 'watch') expect(answer, `${call} at ${at_ms} ms`).toEqual(ours(expectedOf(step)));
    }
    // Nothing orders one watch's responses with another's.
    const byLine = (one: { line: number }, other: { line: number }): number => one.line - other.line;
    expect(server.heard.toSorted(byLine)).toEqual(told.toSorted(byLine));
  },
);

const leaseOf = (answer: object): string => (answer as { ID: string }).ID;

test.each([
  [0, 3_500],
  [0.9999, 4_499],
])('a lease ends between its TTL and a second later, counted from the last keep-alive', (draw, endsAt) => {
  const server = serverAt(emptyStore(), draw);
  const ID = leaseOf(server.call({ name: 'leaseGrant', TTL: 3 }));
  server.call({ name: 'leaseKeepAlive', ID }, 500);
  expect(etcdService.expiresAt(server.store())).toBe(endsAt);
});

test('lease ids differ even for the same draw, and fit 64 bits but not a JavaScript number', () => {
  const server = serverAt(emptyStore(), 0.9999);
  const ids = Array.from({ length: 100 }, () => leaseOf(server.call({ name: 'leaseGrant', TTL: 2 })));
  expect(new Set(ids).size).toBe(100);
  expect(ids.filter((id) => Number.isSafeInteger(Number(id)) || BigInt(id) >= 2n ** 63n)).toEqual([]);
});

test('a transaction whose put names a dead lease changes nothing, unless that branch is not taken', () => {
  const server = serverAt(emptyStore(), 0);
  const before = server.store();
  const puts = [
    { type: 'put', key: 'a', value: '' },
    { type: 'put', key: 'b', value: '', lease: '7' },
  ] as const;
  expect(server.call({ name: 'txn', compare: [], success: puts })).toEqual({ error: 'LEASE_NOT_FOUND' });
  expect(server.call({ name: 'txn', compare: [], failure: puts })).toMatchObject({ succeeded: true });
  expect(server.store()).toBe(before);
});

test('a watch receives nothing once its connection is gone', () => {
  const watching = serverAt(emptyStore(), 0);
  for (const line of [1, 2]) watching.call({ name: 'watch', key: 'a' }, 0, line);
  const server = serverAt(etcdService.hangUp(watching.store(), 1), 0);
  server.call({ name: 'put', key: 'a', value: '' });
  expect(server.heard.map(({ line }) => line)).toEqual([2]);
});

test.each([
  ['<', [false, false, true]],
  ['>', [true, false, false]],
  ['=', [false, true, false]],
  ['!=', [true, false, true]],
] as const)(
  'a transaction’s %s compares a key’s revision correctly with lower, equal and higher values',
  (result, expected) => {
    const server = serverAt(emptyStore(9), 0);
    server.call({ name: 'put', key: 'a', value: '' });
    const answers = [9, 10, 11].map((value) =>
      server.call({ name: 'txn', compare: [{ key: 'a', target: 'modRevision', result, value }] }),
    );
    expect(answers).toMatchObject(expected.map((succeeded) => ({ succeeded })));
  },
);
