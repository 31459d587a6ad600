// @slow
import { expect, test } from 'vitest';
import { readExample, readOpening } from '#content/kata-files/read-kata.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { folderKatas, judgeExample, judgeOpening, scriptedKatas } from './judge-openings.ts';

test.each(scriptedKatas)('the stored opening of %s matches its script and the judge’s execution', async (kata) => {
  expect(await readOpening(kata), 'Run: npm run generate -- --openings').toEqual(await judgeOpening(judge, kata));
});

test.each(folderKatas)('the stored execution of %s matches its folder', async (kata) => {
  expect(await readExample(kata), 'Run: npm run generate -- --openings').toEqual(await judgeExample(judge, kata));
});
