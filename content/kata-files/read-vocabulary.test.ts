import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { judgedKatas } from '../catalogue.ts';
import { promptFaults } from '../testing/prompt-faults.ts';
import { readKataTexts, textsIn } from './read-kata.ts';
import { readRules, ruleIn } from './read-rules.ts';
import { readTable } from './read-vocabulary.ts';

/** Names in camelCase, error codes, and JavaScript's own words. */
const javaScript =
  /\b(?:[a-z]+[A-Z]\w*|[A-Z]+_[A-Z]+|null|undefined|arrays?|promises|Math|Node\.js|Prettier|exports?|constructor|resolve[sd] to)\b|(?<!-)\breject(?:s|ing)?\b|`(?:true|false|from|to)`/g;

describe.each(judgedKatas.filter(({ languages }) => languages.includes('python')))(
  '$slug in Python',
  async ({ slug }) => {
    const folder = join(import.meta.dirname, '../katas', slug);
    const texts = await readKataTexts(slug);
    const python = textsIn('python', slug, texts);
    const rules = (await readRules())[slug]!;

    test('the prompt and the hints use no word of JavaScript’s', () => {
      expect([python.prompt, ...python.hints].join('\n').match(javaScript)).toBeNull();
    });

    test('the rules use no word of JavaScript’s', () => {
      const words = rules
        .map((rule) => ruleIn('python', slug, rule))
        .flatMap(({ title, explanation, source }) => [title, explanation, source])
        .join('\n');
      expect(words.match(javaScript)).toBeNull();
    });

    test('the prompt keeps its markers and its budget of words', () => {
      expect(
        promptFaults(
          { ...texts, ...python },
          rules.map(({ id }) => id),
        ),
      ).toEqual([]);
    });

    test('the contract has every name in the table', () => {
      const declared = texts.contracts.python!.match(/\w+/g);
      for (const name of Object.values(readTable(folder, 'python').names))
        expect(declared).toContain(name.replaceAll('`', ''));
    });

    test('the prompt or a hint has every phrase that the table rewords', () => {
      for (const phrase of Object.keys(readTable(folder, 'python').texts))
        expect([texts.prompt, ...texts.hints].join('\n')).toContain(phrase);
    });

    test('TypeScript’s texts stay as they are written', () => {
      expect(textsIn('typescript', slug, texts)).toEqual({ prompt: texts.prompt, hints: texts.hints });
    });
  },
);
