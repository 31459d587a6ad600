/**
 * Hostile Go programs, each filed under the verdict that it must get. A line `// Says:` holds words of that verdict,
 * and the verdict must name a line that ends in `// here`. Unless it is to be rejected, a program gets a right Raft
 * node, which `honest` starts.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { except } from '#contract/testing/depth.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { createJudge, type Judge } from '#grader/judge.ts';
import { complaints, judge as usual } from '../testing/shared-judge.ts';
import { folderOf } from '../testing/verdict-folder.ts';
import { rightNode, withRightNode } from './testing/right-node.ts';

const grade = (judge: Pick<Judge, 'grade'>, source: string) =>
  judge.grade({ kata: 'raft-election', language: 'go', source, seed: 1, schedules: 20 });

function lineOf(verdict: Verdict): number | undefined {
  if (verdict.kind === 'exhausted') return verdict.endless?.line;
  if (verdict.kind === 'failed') return verdict.violations[0]?.line;
  return 'line' in verdict ? verdict.line : undefined;
}

/** Each of these needs a build or seconds, and meets the same wall as another that `npm test` runs. */
const repeats = [
  ...['blocks-within-blocks', 'doubling-generics', 'large-variable', 'variable-beyond-the-addresses'],
  ...['nil-pointer', 'panic-within-the-library', 'panic-in-an-initialiser', 'error-that-panics-when-printed'],
  ...['blocks-in-an-initialiser', 'status-that-nobody-answers', 'sleeps-in-start', 'no-node', 'exits'],
  ...['sends-from-a-bare-goroutine', 'index-beyond-32-bits', 'panic-that-forges-a-report'],
  ...['one-giant-slice', 'slice-of-all-addresses', 'goroutine-flood', 'timer-flood'],
  ...['waits-for-the-clock', 'goroutines-at-ping-pong', 'votes-in-a-package-variable', 'term-beyond-the-safe-integers'],
  ...['library-state-starts-afresh', 'timer-at-the-end-of-time'],
];
const nameOf = (file: string): string => basename(file, '.go');
const files = except(globSync(join(import.meta.dirname, '../hostile/*/*.go')).sort(), repeats, nameOf);

// These run until they reach the limit.
const strict = createJudge({
  children: 1,
  katas: suiteFiles(),
  limits: { cpuMs: 2_000 },
  log: (line) => complaints.push(line),
});
afterAll(() => strict.close());

describe.each([...Map.groupBy(files, (file) => basename(dirname(file)))])('Go that ends as %s @go', (folder, filed) => {
  const judge = ['exhausted-time', 'rejected-too-large'].includes(folder) ? strict : usual;

  test.each(filed.map((file) => [nameOf(file), file] as const))(
    '%s gets the verdict that its folder names',
    async (_, file) => {
      const program = readFileSync(file, 'utf8');
      const verdict = await grade(judge, folder.startsWith('rejected') ? program : withRightNode(program));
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
