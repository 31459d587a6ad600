// @slow
/** The judge respects a kata's groups in every schedule, and while it shrinks. */
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { faultNames } from '#contract/folder/stages.ts';
import { byDepth } from '#contract/testing/depth.ts';
import type { Addressed, Client, Conversation, History, Scene, Suite } from '../kit.d.ts';
import { answered } from './kit/checks.ts';
import type { Played } from './play/findings.ts';
import { described, echoing, explored, historiesIn, lenient, refusal, toy } from './testing/toy.ts';

const groups = {
  view: { size: 1, survivors: 'all', requests: false },
  east: { size: 3 },
  west: { size: 3, survivors: 'any', requests: false },
};
const grouped = (changes: object = {}) => described({ nodes: undefined, groups, faults: faultNames, ...changes });
const telling = echoing.replace('this.env = env;', 'this.env = env; env.tell(env.groups);');

test('crashes respect each group’s survivors, and only the chosen groups get requests', () => {
  const suite = { ...lenient, finalRequest: { operation: 'get' } };
  const all: Played[] = range(byDepth(300, 3_000)).map(toy(grouped(), echoing, suite).played);
  const gone = (nodes: number[]) =>
    new Set(all.map(({ execution }) => nodes.filter((node) => execution.outages.isGone(node)).length));
  expect([gone([0]), gone([1, 2, 3]), gone([4, 5, 6])]).toEqual([new Set([0]), new Set([0, 1]), new Set([0, 1, 2])]);
  const nodesWith = (kind: string) =>
    new Set(all.flatMap(({ turns }) => turns.filter((turn) => turn.kind === kind).map(({ node }) => node)));
  expect(nodesWith('crash')).toEqual(new Set([1, 2, 3, 4, 5, 6]));
  expect(nodesWith('local')).toEqual(new Set([1, 2, 3]));
});

test.each([['partitions'], ['loss', 'reordering'], ['partitions', 'pauses', 'restarts']])(
  'failovers bring only the kata’s faults, and leave a right program its time: %j',
  (...faults) => {
    const kata = toy(grouped({ faults }), echoing, { ...lenient, eventually: { fine: answered } });
    const all = range(byDepth(100, 3_000)).map(kata.played);
    expect(all.flatMap(({ findings }) => [...findings.values()])).toEqual([]);
    expect(new Set(all.flatMap(({ execution }) => [...execution.faults.kinds]))).toEqual(new Set(faults));
  },
);

test('the search often keeps a node serving after a watcher has missed five of its heartbeats', () => {
  const watching = `export class Node {
    silent = {};
    constructor(env) { this.env = env; this.tick(); }
    tick() {
      const { env } = this;
      for (const to of env.peers) env.send(to, 0);
      if (env.id === env.groups.view[0])
        for (const id of env.groups.east) if ((this.silent[id] = (this.silent[id] ?? 0) + 1) === 6) env.tell(id);
      env.setTimer(100, () => this.tick());
    }
    receive(from) { this.silent[from] = 0; }
    get(request) { this.env.reply(request, 0); }
    put(request) { this.env.reply(request, null); }
  }`;
  const description = grouped({ groups: { view: groups.view, east: groups.east }, faults: ['partitions'] });
  const all = historiesIn(description, watching, lenient, (kata) => range(100).map(kata.played));
  const stale = all.filter(({ outputs, replies }) =>
    outputs.some(({ value, at }) => replies.some((reply) => reply.node === value && reply.at > at)),
  );
  expect(stale.length).toBeGreaterThan(15);
});

const byOperation = grouped({
  groups: { writer: { size: 1, requests: ['put'] }, readers: { size: 3, requests: ['get'] } },
});

test('each group gets only its operations, from clients that react and in the final requests too', () => {
  function* request(client: Client): Conversation {
    yield lenient.request!(client) as Addressed;
    yield { operation: 'put', value: 0 };
    yield { operation: 'get' };
  }
  const suite = { request, finalRequest: { operation: 'get' } };
  const all = historiesIn(byOperation, echoing, suite, (kata) => range(100).map(kata.played));
  const places = all.flatMap(({ nodes, requests }) =>
    requests.map(({ operation, node }) => `${operation} ${nodes.indexOf(node)}`),
  );
  expect(new Set(places)).toEqual(new Set(['put 0', 'get 1', 'get 2', 'get 3']));
});

test('a request that was made for its node never moves to another group', () => {
  const suite: Suite = { ...lenient, request: ({ node }) => ({ operation: 'put', value: node }) };
  expect(() => toy(byOperation, echoing, suite).played(0)).toThrow(refusal('`groups.readers.requests`'));
});

test('a budget may count only one group', () => {
  const budget = { scene: 'one', cost: 'messages', max: 1, group: 'readers' };
  const rules = { ...byOperation.rules, few: { title: 'Few', explanation: 'Few.', budget } };
  const description = grouped({ groups: byOperation.groups, faults: [], scenes: { one: { title: 'One' } }, rules });
  const scenes = { one: ({ ask }: Scene) => ask(0, { operation: 'put', value: 1 }) };
  expect(explored(toy(description, echoing, { ...lenient, scenes })).violations).toMatchObject([
    {
      message: 'The nodes of readers sent 6 messages, but the budget is 1.',
      budget: { group: 'readers', nodes: [1, 2, 3].map((id) => ({ id, used: 2 })) },
    },
  ]);
});

test('programs, clients and rules see the same groups, by ids that have gaps', () => {
  const suite: Suite = { request: ({ groups }) => ({ operation: 'put', value: groups['view']![0] }) };
  const all = historiesIn(grouped({ faults: [] }), telling, suite, (kata) => range(40).map(kata.played));
  for (const { nodes, groups, outputs, requests } of all) {
    expect(groups).toEqual({ view: nodes.slice(0, 1), east: nodes.slice(1, 4), west: nodes.slice(4) });
    expect(outputs.map(({ value }) => value)).toEqual(nodes.map(() => groups));
    expect(new Set(requests.map(({ value }) => value))).toEqual(new Set(groups['view']));
  }
  expect(all.some(({ nodes }) => Math.max(...nodes) > 6)).toBe(true);
});

test('a shrunk execution keeps every group, and its trace names them', () => {
  const fine = ({ crashes, groups }: History) => crashes.some(({ node }) => node === groups['west']![2]) && 'Down.';
  const { violations } = explored(toy(grouped(), echoing, { request: lenient.request, always: { fine } }), 300);
  const { trace, schedule } = violations[0]!.counterexample;
  expect(trace.groups).toEqual([
    { name: 'view', nodes: [0] },
    { name: 'east', nodes: [1, 2, 3] },
    { name: 'west', nodes: [4, 5, 6] },
  ]);
  expect(schedule.filter(({ kind }) => kind !== 'slow')).toMatchObject([{ kind: 'cluster' }, { kind: 'crash' }]);
  expect(trace.events.at(-1)).toMatchObject({ kind: 'crash', node: 6 });
});

test.each<[string, (scene: Scene) => void]>([
  ['whose group never crashes', ({ crash, restart }) => [crash(0), restart(0)]],
  ['of the group east down', ({ crash }) => [crash(1), crash(2)]],
  ['`groups.west.requests` in kata.json does not list that', ({ ask }) => ask(4, { operation: 'get' })],
])('a scene must respect the groups: %s', (words, one) => {
  const kata = toy(grouped({ scenes: { one: { title: 'One' } } }), echoing, { ...lenient, scenes: { one } });
  expect(() => kata.scene('one')).toThrow(refusal(words));
});

test.each([
  [{ a: { size: 1e9 } }, 'expected number to be <=7'],
  [{ a: { size: 7 }, b: { size: 7 }, c: { size: 3 } }, 'have 17 nodes. Keep at most 16'],
  [Object.fromEntries(range(1_000).map((n) => [`g${n}`, { size: 1 }])), 'must have 1 to 8 entries'],
  [{ a: { size: 3, requests: false } }, 'must include one that gets requests to get'],
  [{ a: { size: 3, requests: ['get', 'put', 'pop'] } }, 'may list only the names of `operations`'],
  [{ constructor: { size: 3 } }, 'is taken'],
])('kata.json refuses groups that are too large or useless: %#', (many, words) => {
  expect(() => grouped({ groups: many })).toThrow(words);
});
