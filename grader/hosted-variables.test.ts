/** Python's and Go's executions carry the program's own variables and lines, behind each kind of driver. @slow */
import { describe, expect, test } from 'vitest';
import { solutionsOf } from '#content/testing/solutions.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { judge } from './sandbox/testing/shared-judge.ts';
import { writtenFields } from './sandbox/testing/written-fields.ts';

const fieldsAt = ({ values = [] }: Trace, { variables = [] }: TraceEvent) =>
  writtenFields(variables.map(([name, index]) => [name, values[index]!]))!;
const textsAt = (source: string, { lines = [] }: TraceEvent): string[] =>
  lines.map(({ line }) => source.split('\n')[line - 1]!.trim());
const solution = (kata: string, name: string) =>
  solutionsOf(kata, name.endsWith('.go') ? 'go' : 'python').find(({ file }) => file === name)!;

const languages = [
  {
    name: 'Python',
    trusting: ['match-and-slices.py', 'min(self.next_index[peer], reply.index)', 'reply.index', 'next_index'],
    runs: [
      ['raft-election', 'figure-two.py', 'votes', /^def start\(/],
      ['logical-clocks @full', 'lists-and-sets.py', 'vector', /^def receive\(/],
      ['quorum-register @full', 'skipped-write-back.py', 'copy', /\.reply\(/],
      ['election-on-etcd @full', 'session-task.py', 'task', /^class Candidate/],
      ['payments-on-redis @full', 'claim-or-withdraw.py', '', /charges\.create\(/],
    ],
  },
  {
    name: 'Go @go',
    trusting: ['no-goroutines.go', 'min(r.nextIndex[peer], reply.Index)', 'reply.Index', 'nextIndex'],
    runs: [
      ['raft-election', 'after-func.go', 'votes', /time\.AfterFunc\(/],
      ['logical-clocks @full', 'structs-and-slices.go', 'now', /\) Receive\(/],
      ['quorum-register @full', 'rounds.go', 'queries', /\.Reply\(/],
      ['election-on-etcd @full', 'session-context.go', '', /\.Lead\(/],
      ['payments-on-redis @full', 'set-and-get.go', '', /^func HandlePayment\(/],
    ],
  },
] as const;

describe.each(languages)('in $name', ({ trusting: [file, right, wrong, next], runs }) => {
  test('a counterexample shows the late refusal that moved the next index, and the lines that acted', async () => {
    const { language, source: original } = solution('raft-log', file);
    const source = original.replace(right, wrong);
    const verdict = await judge.grade({ kata: 'raft-log', language, source, seed: 1, schedules: 100 });
    // Go panics at the slice that Python leaves empty.
    const found = verdict.kind === 'failed' ? verdict.violations[0] : verdict.kind === 'crashed' ? verdict : undefined;
    if (!found?.counterexample) throw new Error(JSON.stringify(verdict).slice(0, 500));
    const { trace } = found.counterexample;
    const last = trace.events.at(-1)!;
    const own = trace.events.filter(({ node }) => node === last.node);
    const nextAt = (event: TraceEvent) => fieldsAt(trace, event)[next];
    const change = own.findLast((event, index) => index > 0 && nextAt(event) !== nextAt(own[index - 1]!))!;
    expect(change.message).toMatchObject({ type: 'AppendEntriesReply', body: { success: false } });
    expect(textsAt(source, change)).toEqual([expect.stringMatching(/ receive\(/i)]);
    expect(textsAt(source, last)[0]).toMatch(/ tick\(/i);
    expect(fieldsAt(trace, last)['state']).toMatch(/^'?Leader'?$/);
  });

  for (const [title, name, field, line] of runs)
    test(`a run shows the fields and the lines of ${title}`, async () => {
      const kata = title.replace(' @full', '');
      const { language, source } = solution(kata, name);
      const part = kata === 'logical-clocks' ? 'process' : undefined;
      const report = await judge.run({ kata, part, language, source });
      if (report.kind !== 'ran') throw new Error(JSON.stringify(report).slice(0, 500));
      const { trace } = report;
      const names = new Set(trace.events.flatMap((event) => Object.keys(fieldsAt(trace, event))));
      expect([...names]).toEqual(field ? expect.arrayContaining([field]) : []);
      expect(trace.events.flatMap((event) => textsAt(source, event))).toContainEqual(expect.stringMatching(line));
    });
});
