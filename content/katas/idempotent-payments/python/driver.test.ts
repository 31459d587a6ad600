// @slow
/** What a learner who writes Python is told. The content test judges the solutions and the mutants. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'idempotent-payments';
const timeout = { timeout: 120_000 };

const solution = readFileSync(new URL('../solutions/claim-or-refuse.py', import.meta.url), 'utf8');
const withAsyncio: Edit = ['DAY_MS = 86_400_000', ['import asyncio', 'DAY_MS = 86_400_000']];
const requestOf = (...edits: Edit[]) => ({ kata, language: 'python', source: applied(edits, solution) }) as const;
const lineOf = (source: string, part: string): number => source.slice(0, source.indexOf(part)).split('\n').length;

describe('a run', timeout, () => {
  test.each<[string, Edit, string]>([
    ['a dict as the response', ['return found.response', 'return {"status": 201}'], 'the response is a dict, not'],
    ['a dataclass as the body', ['{"id": paid.id,', '{"id": paid,'], 'JSON cannot hold a Charge. Convert it with'],
    ['changes in a dict', ['status="completed",', '{"status": "completed"},'], 'takes its changes as keywords'],
    ['an unknown field', ['status="completed",', 'state="completed",'], 'update() cannot change state'],
    ['an endless ttl_ms', ['ttl_ms=DAY_MS', 'ttl_ms=float("inf")'], 'ttl_ms is inf, not'],
    ['an exception', ['paid.id', 'paid.number'], `'number' (line ${lineOf(solution, 'paid.id')}, in charge).`],
  ])('a run complains of %s', async (_, edit, words) => {
    const report = await judge.run(requestOf(edit));
    expect(report.kind === 'ran' && report.complaints[0]).toContain(words);
  });

  test.each<Edit>([
    ['await settle(', 'settle('],
    ['await store.insert(', 'store.insert('],
    ['await store.get(', 'store.get('],
    ['response = await charge(', 'return charge('],
  ])('a run remarks on the line that lacks await: %s', async (part, without) => {
    const message = expect.stringContaining('() is never awaited') as unknown;
    const remarks = [{ message, line: lineOf(solution, part as string) }];
    expect(await judge.run(requestOf([part, without]))).toMatchObject({ remarks });
  });

  test('a run makes no remark on a coroutine that is awaited later', async () => {
    const later: Edit = ['found = await store.get(key)', ['reading = store.get(key)', 'found = await reading']];
    const report = await judge.run(requestOf(later));
    expect(report).toMatchObject({ kind: 'ran', complaints: [] });
    expect(report).not.toHaveProperty('remarks');
  });

  test('a run shows the line at which the module raises', async () => {
    const report = await judge.run(requestOf(['86_400_000', '1 / 0']));
    expect(report).toMatchObject({ kind: 'crashed', line: lineOf(solution, '86_400_000') });
  });
});

test('a violation has the line of its call, even if a task makes the call', timeout, async () => {
  const inTask = 'asyncio.create_task(store.insert(key, {}, ttl_ms=DAY_MS))';
  const request = requestOf(withAsyncio, ['store.insert(key, record, ttl_ms=DAY_MS)', inTask]);
  expect(violationsOf(await judge.grade({ ...request, schedules: 5 }))[0]).toMatchObject({
    invariant: 'calls-as-agreed',
    message: expect.stringContaining('its record is a dict') as unknown,
    line: lineOf(request.source, inTask),
  });
});

describe('an error in a task that no one awaits', timeout, () => {
  const forgotten = 'asyncio.create_task(asyncio.wait_for(asyncio.Event().wait(), 0))';
  const forgetting: Edit = ['found = await store.get(key)', [forgotten, 'found = await store.get(key)']];
  const remarksOn = ({ source }: { source: string }) => [
    { message: 'TimeoutError; no one awaited its task.', line: lineOf(source, forgotten) },
  ];

  test('a right handler that forgets an error still passes, and a run remarks on it', async () => {
    const request = requestOf(withAsyncio, forgetting);
    expect(await judge.grade({ ...request, schedules: 40 })).toMatchObject({ kind: 'passed' });
    expect(await judge.run(request)).toMatchObject({ kind: 'ran', complaints: [], remarks: remarksOn(request) });
  });

  test('a failed verdict remarks on a forgotten error, but not on the handler’s own', async () => {
    const request = requestOf(withAsyncio, forgetting, ['return found.response', 'return found.answer']);
    const verdict = await judge.grade({ ...request, schedules: 40 });
    expect(verdict).toMatchObject({ kind: 'failed', remarks: remarksOn(request) });
  });
});

test('a module’s Lock, which each request takes and keeps, blocks no other request', timeout, async () => {
  const request = requestOf(
    ['DAY_MS = 86_400_000', ['import asyncio', 'DAY_MS = 86_400_000', 'lock = asyncio.Lock()']],
    ['found = await store.get(key)', ['await lock.acquire()', 'found = await store.get(key)']],
  );
  expect(await judge.grade({ ...request, schedules: 40 })).toMatchObject({ kind: 'passed' });
});

test(
  'as released, sleep(0) takes a timer, and a wait that lasts as long as its timeout succeeds',
  timeout,
  async () => {
    const probe = [
      'events = []',
      'asyncio.get_running_loop().call_later(0, events.append, "timer")',
      'await asyncio.sleep(0)',
      'print(events, await asyncio.wait_for(asyncio.sleep(1, "in time"), 1))',
      'found = await store.get(key)',
    ];
    const report = await judge.run(requestOf(withAsyncio, ['found = await store.get(key)', probe]));
    expect(JSON.stringify(report)).toContain("['timer'] in time");
  },
);

test('a killed handler runs no except block, even when it is freed', timeout, async () => {
  const endless = ['except GeneratorExit:', '    while True:', '        pass', 'except CardDeclined:'];
  // The directed schedules come first, and kill it at every step.
  const request = { ...requestOf(['except CardDeclined:', endless]), schedules: byDepth(540, undefined) };
  expect((await judge.grade(request)).kind).toBe('passed');
});

test.each(['pass', 'await asyncio.sleep(0.01)'])('a handler may poll with %s @full', timeout, async (pause) => {
  const polling = [
    'until = now() + 5_000',
    'found = await store.get(key)',
    'while found and not found.response and found.request_hash == record.request_hash and now() < until:',
    `    ${pause}`,
    '    found = await store.get(key)',
  ];
  expect((await judge.grade(requestOf(withAsyncio, ['found = await store.get(key)', polling]))).kind).toBe('passed');
});
