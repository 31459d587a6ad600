/** Executions that a learner steps through carry the program's own variables and lines. @slow */
import { beforeAll, describe, expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import { type Program, solutionsOf } from '#content/testing/solutions.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Verdict, Violation } from '#contract/verdict/verdict.ts';
import { withoutVariables } from './sandbox/own-variables.ts';
import { judge, judgeWith } from './sandbox/testing/shared-judge.ts';

const fieldsAt = ({ values = [] }: Trace, { variables = [] }: TraceEvent) =>
  Object.fromEntries(variables.map(([name, index]) => [name, values[index]]));
const textsAt = (source: string, { lines = [] }: TraceEvent): string[] =>
  lines.map(({ line }) => source.split('\n')[line - 1]!.trim());
const solution = (kata: string, name: string): Program => solutionsOf(kata).find(({ file }) => file === name)!;

function leadOf(verdict: Verdict): Violation {
  if (verdict.kind !== 'failed') throw new Error(JSON.stringify(verdict).slice(0, 500));
  return verdict.violations.find(({ lead }) => lead) ?? verdict.violations[0]!;
}

describe('a leader that trusts a late refusal', () => {
  const kata = 'raft-log';
  const request = { kata, language: 'typescript', seed: 1, schedules: 100 } as const;
  let source: string;
  let found: Violation;
  beforeAll(async () => {
    ({ source } = await mutantOf(kata, 'trusts-refused-index'));
    found = leadOf(await judge.grade({ ...request, source }));
  });
  const replayOf = (program: string, by = judge): Promise<Verdict> => {
    const { seed, schedule } = found.counterexample;
    return by.grade({ ...request, source: program, replay: { seed, schedule, invariant: found.invariant } });
  };
  const withMembers = (members: string): string => source.replace('commitIndex = 0;', `$& ${members}`);

  test('the counterexample shows the next index change at the refusal, and the lines that acted', () => {
    const { trace } = found.counterexample;
    const last = trace.events.at(-1)!;
    const own = trace.events.filter(({ node }) => node === last.node);
    const nextAt = (event: TraceEvent) => JSON.stringify(fieldsAt(trace, event)['nextIndex']);
    const change = own.findLast((event, index) => index > 0 && nextAt(event) !== nextAt(own[index - 1]!))!;
    expect(change.message).toMatchObject({ type: 'AppendEntriesReply', body: { success: false } });
    expect(textsAt(source, change)).toEqual(['receive(from: number, message: Message): void {']);
    expect(textsAt(source, last)).toEqual(['tick(): void {', 'this.environment.send(peer, {']);
    expect(last.lines).toEqual([{ line: expect.any(Number), within: 'tick' }, { line: found.line }]);
    expect(Object.keys(fieldsAt(trace, last))).not.toContain('environment');
  });

  test('hostile and huge fields run nothing and change no verdict', async () => {
    const hostile = withMembers(
      `bait = { get term(): number { throw new Error('ran'); }, toJSON() { throw new Error('ran'); } }; ring = [this]; ` +
        `text = '\\u202e'; huge = new Array(1e5).fill(this.text);`,
    );
    const plain = await replayOf(source);
    const verdict = await replayOf(hostile);
    expect(withoutVariables(verdict)).toEqual({ ...withoutVariables(plain), elapsedMs: verdict.elapsedMs });
    const { trace } = leadOf(verdict).counterexample;
    expect(fieldsAt(trace, trace.events.at(-1)!)).toMatchObject({
      bait: { entries: expect.arrayContaining([['term', { unreadable: 'code' }]]) },
      text: '"\ufffd"',
      huge: { more: 99_960 },
    });
  });

  test('the judge reads no field of a program that can make a proxy', async () => {
    const spy = "spy = new Proxy({}, new Proxy({}, { get: () => void (this.state = 'Leader') }));";
    const { message, counterexample } = leadOf(await replayOf(withMembers(spy)));
    const { trace } = counterexample;
    expect(message).toBe(found.message);
    expect(fieldsAt(trace, trace.events.at(-1)!)).toEqual({ this: { unreadable: 'code' } });
  });

  test('the last event keeps its variables if a node’s fields are too many for all events', async () => {
    const row = 'Array.from({ length: 40 }, () => String(Math.random()).repeat(4))';
    const tables = Array.from({ length: 20 }, (_, nth) => `t${nth} = [1, 2, 3, 4, 5].map(() => ${row});`);
    const { trace } = leadOf(await replayOf(withMembers(tables.join(' ')))).counterexample;
    expect(fieldsAt(trace, trace.events.at(-1)!)).toMatchObject({ currentTerm: '3', t19: { unreadable: 'large' } });
    expect(JSON.stringify(trace.values).length).toBeLessThan(100_000);
  });

  test('a fresh isolate reads what a warm one does, and drops variables that would exceed the limit on output', async () => {
    // A warm isolate adds a field of its own to a class with private methods.
    const guarded = withMembers('#votes = 0; #count(): void {}');
    const usual = await replayOf(guarded);
    const fresh = judgeWith({ submissionsPerIsolate: 0 });
    const answerKib = JSON.stringify(withoutVariables(usual)).length / 1024 + 2;
    const strict = judgeWith({ limits: { answerKib } });
    try {
      expect(leadOf(await replayOf(guarded, fresh))).toEqual(leadOf(usual));
      expect(leadOf(await replayOf(guarded, strict))).toEqual(withoutVariables(leadOf(usual)));
    } finally {
      await Promise.all([fresh.close(), strict.close()]);
    }
  });

  test('a right program’s replay and sample carry variables', async () => {
    const right = solution(kata, 'figure-two.ts').source;
    for (const verdict of [await replayOf(right), await judge.grade({ ...request, source: right, schedules: 5 })]) {
      if (verdict.kind !== 'passed') throw new Error(verdict.kind);
      expect(fieldsAt(verdict.sample, verdict.sample.events.at(-1)!)).toHaveProperty('matchIndex');
    }
  });

  test('a crash shows the fields as the handler left them', async () => {
    const throwing = source.replace('tick(): void {', "$& this.commitIndex = 99; throw new Error('boom');");
    const verdict = await judge.grade({ ...request, source: throwing });
    const trace = (verdict.kind === 'crashed' && verdict.counterexample?.trace) as Trace;
    expect(fieldsAt(trace, trace.events.at(-1)!)).toMatchObject({ commitIndex: '99' });
  });
});

describe('a run', () => {
  async function traceOf(kata: string, file: string, part?: string) {
    const { language, source } = solution(kata, file);
    const report = await judge.run({ kata, part, language, source });
    if (report.kind !== 'ran') throw new Error(JSON.stringify(report).slice(0, 500));
    return { trace: report.trace, source };
  }

  test.each([
    ['raft-election', 'class-with-fields.ts', undefined, 'votes', /setTimer/],
    ['quorum-register', 'batches.js', undefined, '#waiting', /\.reply\(/],
    ['election-on-etcd', 'mirror.ts', undefined, 'stopped', /\.lead\(/],
    ['election-on-zookeeper', 'callbacks.js', undefined, '#round', /connect\(/],
    ['logical-clocks', 'class-and-loops.ts', 'process', 'vector', /^receive\(/],
    ['payments-on-redis', 'plain.js', undefined, undefined, /charges\.create\(/],
  ])('a run of %s shows the fields and the calls of %s', async (kata, file, part, field, call) => {
    const { trace, source } = await traceOf(kata, file, part);
    const names = trace.events.flatMap((event) => Object.keys(fieldsAt(trace, event)));
    expect(names).toEqual(field ? expect.arrayContaining([field]) : []);
    expect(trace.events.flatMap((event) => textsAt(source, event))).toContainEqual(expect.stringMatching(call));
  });

  test('a node has no fields once it has crashed, and new ones after its restart', async () => {
    const { trace } = await traceOf('raft-election', 'class-with-fields.ts');
    const fieldsOn = (kind: string) =>
      fieldsAt(
        trace,
        trace.events.find((event) => event.kind === kind)!,
      );
    expect(trace.events.find(({ kind }) => kind === 'crash')!.variables).toEqual([]);
    expect(fieldsOn('restart')).toMatchObject({ state: '"Follower"', votes: { entries: [] } });
  });

  test('a run prints once, although the judge plays it twice', async () => {
    const { language, source } = solution('raft-log', 'figure-two.ts');
    const printing = source.replace('this.log.push({ term', 'console.log(command); $&');
    expect(await judge.run({ kata: 'raft-log', language, source: printing })).toMatchObject({ console: 'a\nb' });
  });
});
