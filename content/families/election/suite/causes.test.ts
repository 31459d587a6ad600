// @slow
/** What the lead of a verdict says about half-built programs, each of which lacks several things. */
import { expect, test } from 'vitest';
import { readRules } from '#content/kata-files/read-rules.ts';
import { builtBySteps } from '#content/testing/follows-steps.ts';
import { wrongMarks } from '#content/testing/marks.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { onEtcd, onZooKeeper } from '../testing/from-the-starter.ts';

const built = { etcd: onEtcd, zookeeper: onZooKeeper };

/** Judges the program after this many `steps`, with further mistakes. `code` is the line that the verdict blames. */
async function leadOn(service: keyof typeof built, steps: number, edits: Edit[], schedules = 5) {
  const kata = `election-on-${service}`;
  const source = applied(edits, builtBySteps(kata, 'javascript', built[service])[steps]!);
  const lead = leadOf(await judge.grade({ kata, language: 'javascript', source, seed: 1, schedules }))!;
  const { cause, counterexample } = lead;
  expect(wrongMarks(kata, lead)).toEqual([]);
  const times = counterexample.trace.events.map(({ at }) => at);
  expect(times).toEqual(times.toSorted((one, other) => one - other));
  return { ...lead, atFault: counterexample.atFault, code: source.split('\n')[((cause ?? lead).line ?? 0) - 1] };
}

const neverRenews: Edit = ['await etcd.leaseKeepAlive(ID);', ''];
const typo: Edit = ['found.kvs', 'found.kv'];

test('two leaders name the expired lease, and the missing renewal as their cause', async () => {
  const lead = await leadOn('etcd', 2, [neverRenews]);
  expect(lead).toMatchObject({ invariant: 'one-leader', stage: 'leader', cause: { invariant: 'steps-down-in-time' } });
  expect(lead.message).toContain(`’s lease ${'ABC'[lead.atFault!]}1 had expired at`);
  expect(lead.cause?.message).toContain('It had sent no keep-alive since.');
});

test('a leader that outlives its lease because it ignored stop has that as its cause', async () => {
  const lead = await leadOn('etcd', 2, []);
  expect(lead).toMatchObject({ invariant: 'one-leader', stage: 'hand-over', cause: { invariant: 'stops' } });
});

test('the node that overwrites a key is at fault, and not the leader that loses it', async () => {
  const lead = await leadOn('etcd', 2, [["result: '=', value: 0", "result: '<', value: 1e9"]]);
  expect(lead).toMatchObject({ invariant: 'one-leader', atFault: 1, cause: { invariant: 'only-its-own' } });
  expect(lead.code).toContain('etcd.txn');
});

test('a broken rule that did not lead to the harm is not its cause', async () => {
  const lead = await leadOn('zookeeper', 3, [
    ['place === 0', 'true'],
    ['EPHEMERAL_SEQUENTIAL', 'PERSISTENT_SEQUENTIAL'],
  ]);
  expect(lead).toMatchObject({ invariant: 'one-leader', atFault: 1 });
  expect(lead.cause).toBeUndefined();
});

test.each([
  ['etcd', 2, typo],
  ['zookeeper', 3, ['queue.findIndex', 'queue.findIdx']],
] as const)('a typo in the starter’s campaign on %s shows with its line', async (service, steps, edit) => {
  const lead = await leadOn(service, steps, [edit]);
  expect(lead.message).toContain('TypeError');
  expect(lead.code).toContain(edit[1]);
});

test('if a program hides its typo, the verdict has the call before it', async () => {
  const lead = await leadOn('etcd', 2, [typo, ['throw error;', '{}']]);
  expect(lead.message).toMatch(/last call was `get jobs` at .*, which was answered “no key.*`catch` hides an error/);
  expect(lead.code).toContain('etcd.get');
});

test('keep-alives do not hide the call after which a node should have led', async () => {
  const lead = await leadOn('etcd', 2, [['this.env.lead(1);', '']]);
  expect(lead.message).toMatch(/first in line.*apart from keep-alives, was `txn: put jobs.*“succeeded/);
});

test('a missed hand-over names the heir’s last call, its answer and its line', async () => {
  const lead = await leadOn('zookeeper', 5, [[', () => this.campaign()', '']]);
  expect(lead).toMatchObject({ invariant: 'hands-over', atFault: 1 });
  expect(lead.message).toMatch(/Node B’s last call was `exists n-\S+ without a watch` at .*answered “found/);
  expect(lead.code).toContain('zk.exists');
});

test('a lease that outlasts a crash puts its holder at fault, and not the node that waits', async () => {
  const lead = await leadOn('etcd', 5, [['leaseGrant(ttl)', 'leaseGrant(60)']], 16);
  expect(lead).toMatchObject({ invariant: 'takes-over', stage: 'departures', atFault: 0 });
  expect(lead.message).toMatch(/asked for a lease of 60 s.*Node B’s last (finished )?call was `get jobs`/);
  expect(lead.code).toContain('leaseGrant');
});

test.each([
  ['election-on-etcd', /znode|session|ZooKeeper|claim/],
  ['election-on-zookeeper', /\blease|\bkey|etcd|claim/],
])('every rule of %s has a headline, and only that service’s words', async (kata, foreign) => {
  for (const { title, headline, explanation } of (await readRules())[kata]!) {
    expect(headline, title).toBeDefined();
    expect([title, headline, explanation].join('\n')).not.toMatch(foreign);
  }
});
