import { describe, expect, test } from 'vitest';
import { catalogue, folderKatas } from '../catalogue.ts';
import { parseOurText } from '../kata-text/parse-text.ts';
import { guidedRules } from '../kata-text/prompt-outline.ts';
import { plainText } from '../kata-text/tree.ts';
import { countWords } from '../prose/prose.ts';
import { promptFaults } from '../testing/prompt-faults.ts';
import { readShippedMaterial } from './material.ts';
import { readKataTexts } from './read-kata.ts';
import { readRules } from './read-rules.ts';

const wordsPerMinute = 200;

// A folder's author chooses the prompt's form, and need not write hints.
const inHouseStyle = catalogue.filter(({ inFolder }) => !inFolder);

describe.each(inHouseStyle)('the prompt of $slug', ({ slug, limitMinutes }) => {
  test('the prompt is short, ties each promise to a rule, and each rule has a sentence and a hint', async () => {
    const rules = ((await readRules())[slug] ?? []).map(({ id }) => id);
    expect(promptFaults((await readShippedMaterial(slug)).textsIn('typescript'), rules)).toEqual([]);
  });

  test('the prompt takes less than a quarter of the time limit to read', async () => {
    const { prompt } = await readKataTexts(slug);
    expect(countWords(plainText(parseOurText(prompt).tree)) / wordsPerMinute).toBeLessThan(limitMinutes / 4);
  });
});

test.each(folderKatas)('the texts of $slug state each of its rules, and name no other', async ({ slug }) => {
  const texts = (await readShippedMaterial(slug)).textsIn('typescript');
  const rules = new Set((await readRules())[slug]!.map(({ id }) => id));
  expect(new Set(guidedRules(texts).map(({ rule }) => rule))).toEqual(rules);
  expect(texts.hints.flatMap((hint) => hint.rules).filter((rule) => !rules.has(rule))).toEqual([]);
});

test('the payments prompt names the version of the draft whose sections it cites', async () => {
  const { prompt } = await readKataTexts('idempotent-payments');
  expect(prompt).toContain('Header Field_, version 07, §2.6–2.7');
});
