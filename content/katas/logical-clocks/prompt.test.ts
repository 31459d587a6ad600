import { expect, test } from 'vitest';
import { importSolution, readExample } from '#content/testing/prompt-example.ts';
import type * as Api from './api.d.ts';

const { rows, read } = await readExample('logical-clocks');
const { Process, concurrentPairs, verify } = await importSolution<typeof Api>('logical-clocks', 'class-and-loops.ts');

const trace = rows.map(([, process, kind, lamport, vector]): Api.TraceEvent => ({
  process: Number(process),
  kind: kind as Api.TraceEvent['kind'],
  lamport: Number(lamport),
  vector: JSON.parse(vector!) as number[],
  ...(kind === 'local' ? {} : { message: 0 }),
}));

test('a reference solution stamps the example’s events as the table shows', () => {
  const [from, to] = read(/Process (\d) sends one message to process (\d)/).map(Number);
  const processes = trace[0]!.vector.map((_, id, all) => new Process(id, all.length));
  let message: Api.Message | undefined;
  const stamps = trace.map(({ process, kind }) => {
    if (kind === 'local') return processes[process]!.localEvent();
    if (kind === 'receive') return processes[process]!.receive(message!);
    message = processes[process]!.send(to!);
    return message;
  });
  expect(stamps).toMatchObject(trace.map(({ lamport, vector }) => ({ lamport, vector })));
  expect(message).toMatchObject({ from, to });
  expect(rows.map(([index]) => Number(index))).toEqual([...trace.keys()]);
});

test('a reference solution returns the pairs that the example lists', () => {
  const listed = read(/`concurrentPairs` returns `(.+?)` and `verify` returns `(.+?)`/);
  expect([concurrentPairs(trace), verify(trace)].map((pairs) => JSON.stringify(pairs))).toEqual(listed);
});

test('a reference solution reports the example’s wrong stamp', () => {
  const [index, lamport, pairs] = read(/If event (\d) had Lamport time (\d+), `verify` would return `(.+?)`/);
  const wrong = trace.with(Number(index), { ...trace[Number(index)]!, lamport: Number(lamport) });
  expect(JSON.stringify(verify(wrong))).toBe(pairs);
});
