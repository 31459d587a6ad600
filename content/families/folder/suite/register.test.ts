/** A real folder's verdicts in the sandbox, from the counterexample to its replay. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { judge, judgeWith } from '#grader/sandbox/testing/shared-judge.ts';

const { solutions, mutants } = parseFolder(readFolder(join(import.meta.dirname, '../../../katas/quorum-register')));
const right = solutions.find(({ file }) => file === 'two-phases.ts')!.source;
const wrong = mutants.find(({ file }) => file === 'no-write-back.ts')!.source;

const asking = (source: string, seed: number) =>
  ({ kata: 'quorum-register', language: 'typescript', source, seed }) as const;

test('a read without write-back is shown in at most 25 events, with its mistake’s line, and replays @slow', async () => {
  for (let seed = 1; seed <= byDepth(1, 10); seed++) {
    const { invariant, counterexample, line, cause, stage } = leadOf(await judge.grade(asking(wrong, seed)))!;
    expect([invariant, stage]).toEqual(['linearizable', 'reordering']);
    expect(counterexample.trace.events.length).toBeLessThanOrEqual(25);
    // The second read's reply is innocent, so only the mistake has a line.
    expect([line, cause?.mistake]).toEqual([undefined, { id: 'no-write-back', step: 7 }]);
    expect(wrong.split('\n')[cause!.line! - 1]).toContain('environment.reply(');

    const replay = { seed: counterexample.seed, schedule: counterexample.schedule, invariant };
    const again = leadOf(await judge.grade({ ...asking(wrong, seed), replay }))!;
    expect(again.counterexample.trace).toEqual(counterexample.trace);
    expect(await judge.grade({ ...asking(right, seed), replay })).toMatchObject({ kind: 'passed' });
  }
});

test('a seed gives one trace and one cost, in a warm isolate and in a fresh one @slow', async () => {
  const fresh = judgeWith({ submissionsPerIsolate: 0 });
  const request = { ...asking(right, 1), schedules: 200 };
  const verdicts = [await judge.grade(request), await judge.grade(request), await fresh.grade(request)];
  await fresh.close();
  for (const verdict of verdicts)
    expect(verdict).toMatchObject({
      kind: 'passed',
      traceHash: 'f1f13dfc7af373bc',
      cost: { messagesPerOperation: 8, nodes: 3 },
    });
});
