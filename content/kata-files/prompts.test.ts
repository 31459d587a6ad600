import { describe, expect, test } from 'vitest';
import { catalogue } from '../catalogue.ts';
import { countWords } from '../prose/prose.ts';
import { promptFaults } from '../testing/prompt-faults.ts';
import { parseMarkdown, plainText } from './prompt-outline.ts';
import { readKataTexts } from './read-kata.ts';
import { readRules } from './read-rules.ts';

const wordsPerMinute = 200;

describe.each(catalogue.filter(({ status }) => status === 'open'))('the prompt of $slug', ({ slug, limitMinutes }) => {
  test('the prompt is short, ties each promise to a rule, and each rule has a sentence and a hint', async () => {
    const rules = ((await readRules())[slug] ?? []).map(({ id }) => id);
    expect(promptFaults(await readKataTexts(slug), rules)).toEqual([]);
  });

  test('the prompt takes less than a quarter of the time limit to read', async () => {
    const { prompt } = await readKataTexts(slug);
    expect(countWords(plainText(parseMarkdown(prompt))) / wordsPerMinute).toBeLessThan(limitMinutes / 4);
  });
});

test('the payments prompt names the version of the draft whose sections it cites', async () => {
  const { prompt } = await readKataTexts('idempotent-payments');
  expect(prompt).toContain('Header Field_, version 07, §2.6–2.7');
});
