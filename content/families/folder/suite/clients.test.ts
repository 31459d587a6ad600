/** Clients that react to their replies, and what a client knows of earlier requests. @slow */
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { faultNames } from '#contract/folder/stages.ts';
import { byDepth } from '#contract/testing/depth.ts';
import type { Outcome } from '#grader/kit/scenario/scenario.ts';
import type { Conversation, History, Rule, Scene, Suite } from '../kit.d.ts';
import { answered } from './kit/checks.ts';
import type { Played } from './play/findings.ts';
import { described, echoing, explored, historiesIn, lenient, toy } from './testing/toy.ts';

const description = described({
  faults: faultNames,
  operations: {
    get: { arguments: { client: 'integer' }, reply: 'integer' },
    put: { arguments: { client: 'integer', value: 'integer' }, reply: 'null' },
  },
  scenes: { one: { title: 'One', workload: true } },
});
/** A get answers with the time, which changes whenever the execution does. */
const timely = echoing.replace('this.begin(request, 0)', 'this.begin(request, Math.floor(this.env.now()))');

function* readsThenWrites(client: number): Conversation {
  const value = yield { operation: 'get', client };
  yield { operation: 'put', client, value };
}

const suite: Suite = {
  request: ({ n }) => readsThenWrites(n),
  scenes: { one: ({ nodes, ask }) => nodes.forEach((node) => ask(node, () => readsThenWrites(node))) },
};

/** The puts that do not carry what their client has just read. */
const unfounded = ({ requests }: History) =>
  requests.filter(({ operation, client, value, order }) => {
    const { reply } = requests.find((one) => one['client'] === client)!;
    return operation === 'put' && !(reply && reply.value === value && reply.order < order);
  });

test('each request follows from its client’s reply, and a right program still answers in time', () => {
  const all = historiesIn(description, timely, suite, (kata) => range(byDepth(150, 3_000)).map(kata.played));
  expect(all.flatMap(unfounded)).toEqual([]);
  expect(all.map(answered).filter(Boolean)).toEqual([]);
  for (const { requests } of all.filter(({ faults }) => faults.length === 0))
    expect(requests.filter(({ operation }) => operation === 'put')).toHaveLength(requests.length / 2);
});

test('clients stay true to their replies while an execution shrinks, and it replays', () => {
  const untrue: unknown[] = [];
  const fine = (history: History) => {
    untrue.push(...unfounded(history));
    return history.requests.filter(({ operation }) => operation === 'put').length >= 2 && 'Two puts.';
  };
  const kata = toy(description, timely, { ...suite, always: { fine } });
  const { schedule } = explored(kata).violations[0]!.counterexample;
  expect(untrue).toEqual([]);
  expect(schedule.filter(({ kind }) => kind === 'request')).toMatchObject([{ operation: 'get' }, { operation: 'get' }]);
  const again = kata.play(kata.fromData(JSON.parse(JSON.stringify(schedule))));
  expect(again).toMatchObject({ findings: new Map([['fine', { message: 'Two puts.' }]]) });
});

test('a seeded execution with such clients plays the same from its script', () => {
  const { play, scheduleAt, fromData } = toy(description, timely, { ...suite, eventually: { fine: answered } });
  const seen = (outcome: Outcome) =>
    (outcome as { observed: Played }).observed.execution.clients.entries.map(({ witnessed }) => witnessed);
  for (const index of range(byDepth(120, 3_000))) {
    const seeded = scheduleAt(index);
    const first = play(seeded);
    const expected = seen(first);
    const [script] = seeded.smaller({ kind: 'crashed', observed: (first as Outcome & { kind: 'played' }).kept() });
    const again = play(fromData(JSON.parse(JSON.stringify((script ?? seeded).asData()))));
    expect(seen(again).slice(0, expected.length), JSON.stringify(seeded.schedule)).toEqual(expected);
  }
});

test('a rule sees each client’s requests', () => {
  for (const { clients, requests } of historiesIn(description, timely, suite, (kata) => range(40).map(kata.played)))
    expect(clients).toEqual([...Map.groupBy(requests, ({ client }) => client).values()]);
});

test.each([
  ['throws', (value: number) => (value as unknown as number[][])[0]![0]!],
  ['asks nonsense', () => 0.5],
])('a client that %s on a reply which breaks a rule is the program’s failure, and otherwise the suite’s', (_, read) => {
  function* request(): Conversation {
    yield { operation: 'put', client: 1, value: read(yield { operation: 'get', client: 1 }) };
  }
  const judging = (fine: Rule) => toy(description, timely, { ...suite, request, always: { fine } });
  const { violations } = explored(judging(({ replies }) => replies.length > 0 && 'It is no list.'));
  expect(violations).toMatchObject([{ message: 'It is no list.' }]);
  expect(() => judging(() => undefined).played(0)).toThrow();
});

test('clients end before a right program runs out of replies and outputs', () => {
  function* request(): Conversation {
    for (let n = 0; n < 19; n++) yield { operation: 'get', client: 1 };
  }
  const telling = timely.replace('if (ask) return', 'if (ask) this.env.tell(0);\n if (ask) return');
  const { played } = toy({ ...description, faults: [] }, telling, {
    ...suite,
    request,
    eventually: { fine: answered },
  });
  expect(range(40).some((index) => played(index).execution.clients.isHalfFull)).toBe(true);
});

const requestsIn = (one: (scene: Scene) => void): string[] =>
  historiesIn(description, timely, { ...suite, scenes: { one } }, (kata) => kata.scene('one'))[0]!.requests.map(
    ({ operation, node, reply }) => `${operation} on ${node}${reply ? '' : ', unanswered'}`,
  );

test('a client stays on its node until a request names another', () => {
  function* moving(): Conversation {
    yield { operation: 'get', client: 1 };
    yield { operation: 'get', client: 1, node: 2 };
    yield { operation: 'get', client: 1 };
  }
  expect(requestsIn(({ ask }) => ask(1, moving))).toEqual(['get on 1', 'get on 2', 'get on 2']);
});

test('a crash ends a client, unless it catches that and waits for the restart', () => {
  function* retrying(): Conversation {
    try {
      yield { operation: 'get', client: 1 };
    } catch {
      yield* readsThenWrites(1);
    }
  }
  const crashing = (client: () => Conversation, restarts: boolean) =>
    requestsIn(({ ask, wait, crash, restart }) => {
      ask(0, client);
      wait(5);
      crash(0);
      wait(300);
      if (restarts) restart(0);
    });
  expect(crashing(() => readsThenWrites(1), true)).toEqual(['get on 0, unanswered']);
  expect(crashing(retrying, true)).toEqual(['get on 0, unanswered', 'get on 0', 'put on 0']);
  expect(crashing(retrying, false)).toEqual(['get on 0, unanswered']);
});

test('`earlier` tells each request’s node', () => {
  const request: Suite['request'] = ({ node, earlier }) => ({
    operation: 'put',
    value: earlier.filter((one) => one.node === node).length,
  });
  const all = historiesIn(described(), echoing, { ...lenient, request }, (kata) => range(40).map(kata.played));
  for (const { nodes, requests } of all)
    for (const node of nodes) {
      const counts = requests.filter((one) => one.node === node).map(({ value }) => value);
      expect(new Set(counts).size).toBe(counts.length);
    }
  expect(all.some(({ requests }) => requests.filter(({ value }) => value === 0).length > 1)).toBe(true);
});
