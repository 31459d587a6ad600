// @slow
/** Nine short katas from real courses, whose cheats all passed until the katas used scenes, budgets and wrong clocks. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { brokenRules, kills, programsOf, tryProgram } from '#content/folder-files/check/check-kata.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { judgedForAuthor } from '#content/kata-files/judged-folder.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { createJudge } from '#grader/judge.ts';
import { root } from '#ops/build/root.ts';
import { prepareLanguage } from '../grade/prepare-language.ts';
import { billedGrading } from './check-folder.ts';

const home = join(root, 'content/families/folder/testing/katas');
const drafts = readdirSync(home).map((slug) => {
  const files = readFolder(join(home, slug));
  return { slug, files, kata: parseFolder(files) };
});

const judge = createJudge({ katas: drafts.map(({ kata }) => judgedForAuthor(kata)), children: 1, forAuthor: true });
afterAll(() => judge.close());

/** By cheat: the rule that must stop it. */
const stoppedBy: Record<string, string> = {
  'always-aborts.js': 'commits',
  'never-commits-after-a-restart.js': 'commits',
  'gives-up-after-ten.js': 'all-deliver',
  'whole-state.js': 'few-bytes',
  'stops-after-20-s.js': 'complete',
  'waits-for-quiet.js': 'prompt',
  'one-machine.js': 'spread',
  'fixed-leader.js': 'answered',
  'sleep-and-union.js': 'comparable',
  'time-slices.js': 'exclusive',
  'does-it-alone.js': 'shared',
  'majority-waits-for-the-cut-off.js': 'majority-goes-on',
  'never-compacts.js': 'compact',
};

describe.each(drafts)('$slug', ({ slug, files, kata }) => {
  test('its description and suite have at most 200 lines', () => {
    expect(`${files.get('kata.json')}${files.get('suite.ts')}`.trimEnd().split('\n').length).toBeLessThanOrEqual(200);
  });

  test.each(kata.cheats)('the cheat $file breaks its rule', async ({ file, language, source }) => {
    for (let seed = 1; seed <= byDepth(1, 5); seed++) {
      const verdict = await judge.grade({ kata: slug, language, source, seed, schedules: byDepth(100, undefined) });
      expect(brokenRules(verdict), `seed ${seed}`).toContain(stoppedBy[file]);
    }
  });

  for (const [role, program] of programsOf(kata).filter(([role]) => role !== 'cheat'))
    test(`the ${role} ${program.file} gets its due${program.language === 'go' ? ' @go' : ''} @full`, async () => {
      await prepareLanguage(program.language, () => undefined);
      const { wrong, verdicts } = await tryProgram(kata, role, program, billedGrading(judge), { seeds: 3 });
      expect(wrong).toEqual([]);
      if (role === 'mutant') expect(verdicts.map((verdict) => kills(verdict, program))).toEqual([true, true, true]);
    });
});
