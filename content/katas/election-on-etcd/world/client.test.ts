import { expect, test } from 'vitest';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import type { Fate } from '#grader/sim/service/network.ts';
import { World } from '#grader/sim/service/world.ts';
import type { Etcd } from '../api.d.ts';
import type { EtcdTypes } from './calls.ts';
import { clientOf } from './client.ts';
import { emptyStore, etcdService } from './service.ts';

type Program = (etcd: Etcd, note: (what: unknown) => void) => unknown;

/** Returns what the program noted, and when. Every message takes 10 ms, and history begins at revision 5. */
async function play(program: Program, ...fates: (Fate | undefined)[]): Promise<[number, unknown][]> {
  const noted: [number, unknown][] = [];
  const world = new World<EtcdTypes>({
    service: etcdService,
    state: { ...emptyStore(5), compacted: 5 },
    seed: 1,
    latencyMs: [10, 10],
    programs: subjectOf(inProcessProgram('')),
    fateOf: () => fates.shift(),
    afterTurn: () => undefined,
  });
  const note = (what: unknown): void => void noted.push([world.now, what]);
  world.start(0, (process) => process.tell(() => void program(clientOf(world, process) as Etcd, note)));
  await inTime(world.run());
  return noted;
}

const codeOf = (error: unknown): string => (error as { code: string }).code;

test.each([
  ['lost-call', 0],
  ['lost-answer', 1],
] as const)('after a %s, the promise rejects within 8 s, and %i keys exist', async (kind, keys) => {
  const program: Program = async (etcd, note) => {
    note(await etcd.put('a', '').catch(codeOf));
    note((await etcd.get('a')).kvs.length);
  };
  expect(await play(program, { kind, ms: 60_000 })).toEqual([
    [8_000, 'UNAVAILABLE'],
    [8_020, keys],
  ]);
});

test('a later call may overtake a slow one', async () => {
  const program: Program = (etcd, note) => ['slow', 'fast'].map((key) => etcd.get(key).then(() => note(key)));
  expect(await play(program, { kind: 'slow-answer', ms: 500 })).toEqual([
    [20, 'fast'],
    [510, 'slow'],
  ]);
});

test('a revoke resolves with nothing, and afterwards only a keep-alive still resolves', async () => {
  const noted = await play(async (etcd, note) => {
    const { ID } = await etcd.leaseGrant(3);
    note(await etcd.leaseRevoke(ID));
    note(await etcd.leaseRevoke(ID).catch(codeOf));
    note(await etcd.put('a', '', { lease: ID }).catch(codeOf));
    note((await etcd.leaseKeepAlive(ID)).TTL);
  });
  expect(noted.map(([, what]) => what)).toEqual([undefined, 'LEASE_NOT_FOUND', 'LEASE_NOT_FOUND', 0]);
});

test('a watch from a compacted revision is cancelled after it has returned, and hears nothing more', async () => {
  const noted = await play((etcd, note) => {
    etcd.watch('a', { startRevision: 4 }, note);
    note('returned');
    return etcd.put('a', '');
  });
  expect(noted).toEqual([
    [0, 'returned'],
    [20, { canceled: true, code: 'COMPACTED', compactRevision: 5 }],
  ]);
});

test('a broken watch says so within 3 s', async () => {
  const noted = await play((etcd, note) => etcd.watch('a', {}, note), { kind: 'lost-call', ms: 60_000 });
  expect(noted).toEqual([[3_000, { canceled: true, code: 'UNAVAILABLE' }]]);
});

test('a cancelled watch receives no events, not even those already in flight', async () => {
  const noted = await play((etcd, note) => {
    const watch = etcd.watch('a', {}, (response) => {
      note(!response.canceled && response.revision);
      watch.cancel();
    });
    return Promise.all([etcd.put('a', '1'), etcd.put('a', '2')]);
  });
  expect(noted).toEqual([[20, 6]]);
});

test('a program cannot change the store through its arguments or its answers', async () => {
  const noted = await play(async (etcd, note) => {
    let reads = 0;
    const put = Object.defineProperty({ type: 'put' as const, key: 'a', value: '' }, 'value', {
      get: () => `read ${++reads}`,
    });
    etcd.watch('a', {}, (response) => response.canceled || (response.events[0]!.kv.value = 'changed'));
    await etcd.txn({ compare: [], success: [put] });
    (await etcd.get('a')).kvs[0]!.value = 'changed';
    note([(await etcd.get('a')).kvs[0]!.value, reads]);
  });
  expect(noted).toEqual([[60, ['read 1', 1]]]);
});

const put = { type: 'put', key: 'a', value: '' };

test.each<[keyof Etcd, unknown[], string]>([
  ['leaseGrant', [2.5], 'leaseGrant: the TTL must be a whole number of seconds from 1 to 600, not 2.5.'],
  ['leaseGrant', [3_000], 'from 1 to 600, not 3000.'],
  ['leaseKeepAlive', [17], 'the lease must be the `ID` that leaseGrant gave, a string of digits, not 17.'],
  ['leaseRevoke', [undefined], 'a string of digits, not undefined.'],
  ['get', [''], 'the key must be a string of 1 to 256 characters, not "".'],
  ['put', ['a', 'x'.repeat(1_025)], 'the value must be a string of at most 1024 characters'],
  ['put', ['a', '', '17'], 'put: the options must be an object, not "17".'],
  ['txn', [{ compare: [], success: [put, put] }], '`success` puts the key "a", so it must not also put or delete it'],
  ['txn', [{ compare: [], failure: [{ type: 'delete', key: 'a' }, put] }], '`failure` puts the key "a"'],
  ['txn', [{ compare: new Array(2 ** 31) }], 'the length of `compare` must be at most 16'],
  ['txn', [{ compare: [{ key: 'a', target: 'value', result: '<', value: '' }] }], "must be one of '=', '!='"],
  ['watch', ['a', {}], 'watch: the listener must be a function, not undefined.'],
  ['watch', ['a', { startRevision: NaN }, () => undefined], '`startRevision` must be a whole number'],
])('a misuse of %s ends the execution, and says what is wrong (%#)', async (name, given, message) => {
  await expect(play((etcd) => Reflect.apply(etcd[name], etcd, given))).rejects.toThrow(message);
});
