/** Makes the front door's example. The judge plays one pinned schedule, on a wrong Raft node and on its fix. */
import { join } from 'node:path';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Example } from '#content/front-door/example.ts';
import { linePerRecord } from '#contract/text/line-per-record.ts';
import { traceForOthers } from '#contract/verdict/for-others.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { type Grader, replayCorrect } from './replay-correct.ts';
import { root } from './root.ts';

const wrong = readFileSync(join(root, 'content/katas/raft-election/samples/counts-replies.js'), 'utf8');
const sources = { wrong, fixed: wrong.replace('this.votes++;', 'this.votes = this.voters.add(from).size;') };

export const requestFor = (program: keyof typeof sources) =>
  ({ kata: 'raft-election', language: 'javascript', source: sources[program], seed: 1 }) as const;

const cut = (node: number, to: number) => ({ kind: 'cut', at: 0, node, to });
const takes = (ms: number, from: number, to: number) => ({ kind: 'delay', from, to, nth: 0, ms });

/**
 * Five nodes, split three and two, so that the fix leaves exactly one leader. The judge's shortest counterexample has
 * four, and there the fix elects nobody.
 */
const schedule: ScheduleEntry[] = [
  // With this seed, node 1 times out at 162 ms and node 4 at 165 ms. The execution ends before a heartbeat arrives.
  {
    kind: 'world',
    ids: [0, 1, 2, 3, 4],
    scripted: false,
    seed: 15159772,
    commonDraws: 0,
    delayMs: 12,
    calmAt: 188,
    endAt: 188,
  },
  ...[0, 1, 2].flatMap((left) => [3, 4].flatMap((right) => [cut(left, right), cut(right, left)])),
  takes(6, 1, 0),
  takes(8, 1, 2),
  takes(8, 4, 3),
  takes(7, 0, 1),
  takes(8, 2, 1),
  { ...takes(7, 3, 4), again: 13 },
];
const replay = { seed: 1, schedule, invariant: 'single-leader-per-term' };

/** Only this method leaves the server: the whole program is nearly a solution. */
const excerptOf = (source: string): string[] =>
  /^ {2}onVoteGranted[^]+?^ {2}\}/m
    .exec(source)![0]
    .split('\n')
    .map((line) => line.slice(2));

/** Throws unless the wrong program breaks the rule, and the rule holds for the fixed one. */
export async function judgeExample(judge: Grader): Promise<Example> {
  const before = await judge.grade({ ...requestFor('wrong'), replay });
  const violation =
    before.kind === 'failed' && before.violations.find(({ invariant }) => invariant === replay.invariant);
  if (!violation) throw new Error(`The wrong program must break ${replay.invariant}: ${JSON.stringify(before)}`);

  const after = await replayCorrect(judge, { ...requestFor('fixed'), replay });
  const { violatedAt, causes, cited } = violation.counterexample;
  const trace = traceForOthers(violation.counterexample.trace);
  return {
    rule: after.rule,
    wrong: { lines: excerptOf(sources.wrong), message: violation.message, violatedAt, causes, cited, trace },
    fixed: { lines: excerptOf(sources.fixed), trace: after.trace },
  };
}

const file = 'content/front-door/example.json';

export async function writeExample(judge: Grader, log: (line: string) => void): Promise<void> {
  writeFileSync(join(root, file), linePerRecord(await judgeExample(judge)));
  log(`Wrote ${file}.`);
}
