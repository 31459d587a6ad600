// @slow
/**
 * Hostile Go programs, each filed under the verdict that it must get. A line `// Says:` holds words of that verdict,
 * and the verdict must name a line that ends in `// here`. Unless it is to be rejected, a program gets a right Raft
 * node, which `honest` starts.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { byDepth, except } from '#contract/testing/depth.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Judge } from '#grader/judge.ts';
import { hastyJudge } from '../testing/hasty-judge.ts';
import { complaints, judge as usual, judgeWith } from '../testing/shared-judge.ts';
import { folderOf } from '../testing/verdict-folder.ts';
import { rightNode, withRightNode } from './testing/right-node.ts';

const grade = (judge: Pick<Judge, 'grade'>, source: string) =>
  judge.grade({ kata: 'raft-election', language: 'go', source, seed: 1, schedules: byDepth(4, 20) });

function lineOf(verdict: Verdict): number | undefined {
  if (verdict.kind === 'exhausted') return verdict.endless?.line;
  if (verdict.kind === 'failed') return verdict.violations[0]?.line;
  return 'line' in verdict ? verdict.line : undefined;
}

/** Each of these needs a build or seconds, and meets the same wall as another that CI runs. */
const repeats = [
  'blocks-within-blocks',
  'doubling-generics',
  'large-variable',
  'variable-beyond-the-addresses',
  'nil-pointer',
  'panic-within-the-library',
  'panic-in-an-initialiser',
  'error-that-panics-when-printed',
  'blocks-in-an-initialiser',
  'status-that-nobody-answers',
  'sleeps-in-start',
  'no-node',
  'exits',
  'sends-from-a-bare-goroutine',
  'index-beyond-32-bits',
  'panic-that-forges-a-report',
  'one-giant-slice',
  'slice-of-all-addresses',
  'goroutine-flood',
  'timer-flood',
  'waits-for-the-clock',
  'goroutines-at-ping-pong',
  'votes-in-a-package-variable',
  'term-beyond-the-safe-integers',
  'library-state-starts-afresh',
  'timer-at-the-end-of-time',
];
const nameOf = (file: string): string => basename(file, '.go');
const files = except(globSync(join(import.meta.dirname, '../hostile/*/*.go')).sort(), repeats, nameOf);

// These run until they reach the limit.
const strict = judgeWith({ limits: { cpuMs: 2_000 } });
const hasty = hastyJudge(500);
afterAll(() => Promise.all([strict.close(), hasty.close()]));

describe.each([...Map.groupBy(files, (file) => basename(dirname(file)))])('Go that ends as %s @go', (folder, filed) => {
  const judge = { 'exhausted-time': hasty, 'rejected-too-large': strict }[folder] ?? usual;
  const first = judge === hasty ? { grade: hasty.gradeEndless } : judge;

  test.each(filed.map((file) => [nameOf(file), file] as const))(
    '%s gets the verdict that its folder names',
    async (_, file) => {
      const program = readFileSync(file, 'utf8');
      const verdict = await grade(first, folder.startsWith('rejected') ? program : withRightNode(program));
      const said = JSON.stringify(verdict);
      expect(complaints.splice(0)).toEqual([]);
      expect(folderOf(verdict), said.slice(0, 1_000)).toBe(folder);
      expect(said).toContain(/^\/\/ Says: (.+)/m.exec(program)?.[1] ?? '');
      const marked = program.split('\n').findIndex((line) => line.endsWith('// here')) + 1;
      if (marked > 0) expect(lineOf(verdict), said.slice(0, 1_000)).toBe(marked);
      // jsonb takes neither U+0000 nor half a surrogate pair.
      expect(said).not.toMatch(/\\u0000|\\ud[89a-f]/i);
    },
  );

  if (!folder.startsWith('exhausted')) return;
  test('the judge still passes honest Go after the hostile programs', async () => {
    expect(await grade(judge, rightNode)).toMatchObject({ kind: 'passed' });
  });
});
