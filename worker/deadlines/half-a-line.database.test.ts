/** The real judge finds a right solution behind half a line, in every language. @slow */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { createJudge } from '#grader/judge.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { dueExam } from '#server/work/exam/testing/candidate.ts';
import { sit } from '../testing/examinee.ts';

withServerDatabase();

const real = createJudge({ katas: suiteFiles(), children: 1 });
const judge: typeof real = { ...real, grade: (request) => real.grade({ ...request, schedules: 1 }) };
afterAll(() => real.close());

for (const { slug: kata, languages } of catalogue)
  for (const language of languages) {
    const folder = new URL(`../../content/katas/${kata}/solutions/`, import.meta.url);
    const file = readdirSync(folder).find((name) => name.endsWith(languageTraits[language].endings[0]));
    if (file === undefined) continue;
    const marks = `${language === 'go' ? ' @go' : ''}${kata === 'logical-clocks' ? '' : ' @full'}`;

    it(`a solution of ${kata} in ${language} earns its points after half a line${marks}`, async () => {
      const right = readFileSync(new URL(file, folder), 'utf8');
      const ada = await sit(await dueExam({ kata }), judge);
      await ada.type(language, right, `${right}hel`, `${right}helper(1,`);
      await ada.end('deadline');
      expect((await ada.judgeAll()).at(-1)).toBe(right);
      expect(await ada.grade()).toMatchObject({ points: 40 });
    });
  }

it.each([
  ['payments-on-redis', 'javascript', 'plain.js', /^( +)const response = await/m],
  ['payments-on-redis', 'python', 'claim-or-withdraw.py', /^( +)response = await/m],
  ['election-on-zookeeper', 'javascript', 'polls-one-lock.js', /^( +)(?:const \w+ = )?await /m],
] as const)(
  'a solution of %s in %s earns its points after half a name in a function',
  async (kata, language, file, line) => {
    const right = readFileSync(new URL(`../../content/katas/${kata}/solutions/${file}`, import.meta.url), 'utf8');
    const half = right.replace(line, '$1cons\n$&');
    const ada = await sit(await dueExam({ kata }), judge);
    await ada.type(language, right, half);
    await ada.end('deadline');
    expect(await ada.judgeAll()).toEqual([half, right]);
    expect(await ada.grade()).toMatchObject({ points: 40 });
  },
);
