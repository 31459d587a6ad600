import { expect, it } from 'vitest';
import type { Language } from '#contract/language/languages.ts';
import { languageOfRule, type TryInLanguage } from './rule-language.ts';

const broke = (language: Language, rule = 'a'): TryInLanguage => ({ outcome: 'failed', rules: [rule], language });
const passed = (language: Language): TryInLanguage => ({ outcome: 'passed', rules: [], language });

it('follows the learners who broke the rule, and ignores the others', () => {
  const others = [[passed('typescript')], [broke('typescript', 'b')]];
  expect(languageOfRule('a', [...others, [broke('python'), passed('typescript')]])).toBe('python');
});

it('gives each learner one vote, for the language in which they last broke it', () => {
  const persistent = Array.from({ length: 5 }, () => broke('typescript'));
  expect(languageOfRule('a', [persistent, [broke('python')], [...persistent, broke('python')]])).toBe('python');
});

it('counts TypeScript and JavaScript together, and gives them a tie', () => {
  const learners = (['python', 'python', 'javascript', 'typescript'] as const).map((language) => [broke(language)]);
  expect(languageOfRule('a', learners)).toBe('typescript');
  expect(languageOfRule('a', learners.slice(0, 3))).toBe('python');
});

it('follows the latest tries if nobody broke the rule', () => {
  expect(languageOfRule('a', [[passed('typescript'), passed('python')], []])).toBe('python');
  expect(languageOfRule('a', [])).toBe('typescript');
});
