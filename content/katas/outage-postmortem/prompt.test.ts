import { expect, test } from 'vitest';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { countWords } from '#content/prose/prose.ts';
import { readExample } from '#content/testing/prompt-example.ts';
import { barSentence } from './claims.ts';
import { leastWordsForReview, leastWordsPerAnswer, quotationWords, totalWords } from './findings.ts';
import { incidents } from './incidents/incidents.ts';
import { questions } from './questions.ts';
import { fieldLimits } from './structure.ts';

const { prompt } = await readKataTexts('outage-postmortem');
const { read } = await readExample('outage-postmortem');
const figure = (value: number) => value.toLocaleString('en');

test('the prompt asks the same questions as the form', () => {
  expect(prompt).toContain(
    questions.map(({ question }, index) => `${index + 1}. ${question} <!-- reviewed -->`).join('\n'),
  );
});

test('the prompt states the limits that are enforced', () => {
  expect(prompt).toContain(`${totalWords.least} to ${figure(totalWords.most)} words`);
  expect(prompt).toContain(`${leastWordsPerAnswer} words, at most ${figure(fieldLimits.answer)} characters`);
  expect(prompt).toContain(`With ${leastWordsForReview} words or more`);
  expect(prompt).toContain(barSentence);
  const { least, most } = quotationWords;
  expect(prompt).toContain(`${least} to ${most} words, at most ${figure(fieldLimits.quotation)} characters`);
});

test('the example answer has the length suggested for its question', () => {
  const [number, answer] = read(/answer to question (\d)[^>]+> (.+)/);
  const { from, to } = questions[Number(number) - 1]!.words;
  expect(countWords(answer!)).toBeGreaterThanOrEqual(from);
  expect(countWords(answer!)).toBeLessThanOrEqual(to);
});

test('the prompt names no publisher of a real incident', () => {
  for (const { publisher } of incidents) expect(prompt).not.toContain(publisher);
});
