import { expect, it } from 'vitest';
import type { Language } from '#contract/language/languages.ts';
import { languageOfRule, type TryInLanguage } from './rule-language.ts';

const broke = (language: Language, rule = 'a'): TryInLanguage => ({ outcome: 'failed', rules: [rule], language });
const passed = (language: Language): TryInLanguage => ({ outcome: 'passed', rules: [], language });

it('a rule is shown in the language of the learners who broke it', () => {
  const others = [[passed('typescript')], [broke('typescript', 'b')]];
  expect(languageOfRule('a', [...others, [broke('python'), passed('typescript')]])).toBe('python');
});

it('each learner counts once, for the language in which they last broke the rule', () => {
  const persistent = Array.from({ length: 5 }, () => broke('typescript'));
  expect(languageOfRule('a', [persistent, [broke('python')], [...persistent, broke('python')]])).toBe('python');
});

it('TypeScript and JavaScript count together, and win a tie', () => {
  const learners = (['python', 'python', 'javascript', 'typescript'] as const).map((language) => [broke(language)]);
  expect(languageOfRule('a', learners)).toBe('typescript');
  expect(languageOfRule('a', learners.slice(0, 3))).toBe('python');
});

it('the latest tries decide the language if nobody broke the rule', () => {
  expect(languageOfRule('a', [[passed('typescript'), passed('python')], []])).toBe('python');
  expect(languageOfRule('a', [])).toBe('typescript');
});
