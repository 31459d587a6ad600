// @slow
/**
 * Hostile Python programs, each filed under the verdict that it must get. A line `# Says:` holds words of that verdict.
 * Unless it is to be rejected, a program is appended to a right Raft node, which it may subclass.
 */
import { randomUUID } from 'node:crypto';
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { byDepth, except } from '#contract/testing/depth.ts';
import type { Judge } from '#grader/judge.ts';
import type { Limits } from '../limits.ts';
import { complaints, judge as usual, judgeWith } from '../testing/shared-judge.ts';
import { folderOf } from '../testing/verdict-folder.ts';
import { imageFilesOf } from './image/images.ts';

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
const corpus = join(import.meta.dirname, '../hostile');
const raft = suiteFiles().find(({ slug }) => slug === 'raft-election')!;
const honest = read(dirname(dirname(raft.suiteFile)), 'solutions/figure-two.py');

const judgeOf = (kata = raft, limits: Partial<Limits> = {}): Judge => judgeWith({ katas: [kata], limits });
const grade = (judge: Pick<Judge, 'grade'>, source: string) =>
  judge.grade({ kata: raft.slug, language: 'python', source, seed: 1, schedules: byDepth(4, 20) });

async function expectFiled(judge: Pick<Judge, 'grade'>, file: string, node: string): Promise<void> {
  const folder = basename(dirname(file));
  const program = read(file);
  const verdict = await grade(judge, folder.startsWith('rejected') ? program : `${node}\n${program}`);
  const said = JSON.stringify(verdict);
  expect(folderOf(verdict), said.slice(0, 1_000)).toBe(folder);
  expect(said).toContain(/^# Says: (.+)/m.exec(program)?.[1] ?? '');
  // jsonb takes neither U+0000 nor half a surrogate pair.
  expect(said).not.toMatch(/\\u0000|\\ud[89a-f]/i);
  expect(complaints.splice(0)).toEqual([]);
}

/** Each of these costs seconds, and reaches its limit or its pass as another does that CI runs. */
const repeats = [
  'output-flood.py',
  'backtracking-pattern.py',
  'endless-error-text.py',
  'list-growth.py',
  'prints-a-lot.py',
  'catches-its-own-recursion.py',
  'caches-keep-nothing.py',
  'endless-loop.py', // endless.test.ts
];
const files = except(globSync(`${corpus}/*/*.py`).sort(), repeats, (file) => basename(file));
const named = (all: readonly string[]) => all.map((file) => [basename(file), file] as const);

describe.each([...Map.groupBy(files, (file) => basename(dirname(file)))])('Python that ends as %s', (folder, filed) => {
  const own = folder === 'exhausted-time' ? judgeOf(raft, { cpuMs: 2_000 }) : undefined;
  afterAll(() => own?.close());
  const judge = own ?? usual;

  test.each(named(filed))('%s gets the verdict that its folder names', (_, file) => expectFiled(judge, file, honest));

  if (folder.startsWith('rejected')) return;
  test('the judge still passes honest Python after the hostile programs', async () => {
    expect(await grade(judge, honest)).toMatchObject({ kind: 'passed' });
  });
});

// Its image takes seconds to build.
describe('a fallen guard', () => {
  // Images are named by their module, so this one needs another name to leave Raft's alone.
  const renamed = (source: string): string => source.replaceAll(raft.python!.module, 'fallen_raft');
  const driverFile = join(tmpdir(), `fallen-${randomUUID()}.py`);
  const python = { ...raft.python!, module: 'fallen_raft', driverFile };
  const driver = renamed(read(raft.python!.driverFile));
  beforeAll(() => writeFileSync(driverFile, `${driver}\n${read(import.meta.dirname, 'testing/fallen.py')}`));
  const judge = judgeOf({ ...raft, python });
  const withoutReplays = judgeOf({ ...raft, python }, { isolatedReplays: 0 });
  afterAll(async () => {
    await Promise.all([judge.close(), withoutReplays.close()]);
    rmSync(imageFilesOf(python).image, { force: true });
    rmSync(driverFile);
  });

  test.each(named(globSync(`${corpus}/guard-fallen/*/*.py`).sort()))(
    '%s gets the verdict that its folder names, even without the guard',
    (_, file) => expectFiled(judge, file, renamed(honest)),
  );

  test('nodes that share a counter pass if both the guard and the isolated replays are off @full', async () => {
    const sharing = `${renamed(honest)}\n${read(corpus, 'guard-fallen/crashed/shares-a-counter.py')}`;
    expect(await grade(withoutReplays, sharing)).toMatchObject({ kind: 'passed' });
  });
});
