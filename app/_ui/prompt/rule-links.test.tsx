import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { hintSections } from '#content/kata-text/hints.ts';
import { parseOurText } from '#content/kata-text/parse-text.ts';
import { promptOutline, ruleGuide, type RuleGuide } from '#content/kata-text/prompt-outline.ts';
import type { NamedMistake } from '#contract/verdict/verdict.ts';
import { placeOf } from './place.ts';
import { RuleGuideProvider, RuleLinks } from './rule-links.tsx';
import { InLesson } from './step-links.tsx';

const counter = ruleGuide('counter', {
  prompt: promptOutline(parseOurText('Count. <!-- rules: counts merges -->\n\nSum. <!-- rules: sums -->')),
  hints: hintSections(parseOurText('## A\n\n<!-- rules: counts -->\n## B\n\n<!-- rules: merges counts -->')),
  steps: [{ hint: null }, { hint: 2 }, { hint: 1 }],
});

function addressesOf(rule: string, guide: RuleGuide | null = counter, mistake?: NamedMistake) {
  const markup = renderToStaticMarkup(
    <RuleGuideProvider guide={guide}>
      <InLesson value={{ current: 2 }}>
        <RuleLinks rule={rule} mistake={mistake} />
      </InLesson>
    </RuleGuideProvider>,
  );
  return [...markup.matchAll(/href="(.+?)"/g)].map(([, address]) => address);
}

test('a broken rule links to its sentence and to the first hint that names it', () => {
  expect(addressesOf('counts')).toEqual(['/katas/counter#rule-counts', '/katas/counter#hint-1']);
  expect(addressesOf('merges')).toEqual(['/katas/counter#rule-merges', '/katas/counter#hint-2']);
  expect(addressesOf('sums')).toEqual(['/katas/counter#rule-sums']);
});

test('a named mistake links to its own hint, or else its step’s or its rule’s, and to an earlier step', () => {
  const after = (mistake: Omit<NamedMistake, 'id'>) =>
    addressesOf('counts', counter, { id: 'one', ...mistake }).slice(1);
  expect(after({ hint: 2, step: 3 })).toEqual(['/katas/counter#hint-2']);
  expect(after({ step: 2 })).toEqual(['/katas/counter#hint-2', '#step-2']);
  expect(after({ step: 1 })).toEqual(['/katas/counter#hint-1', '#step-1']);
  expect(after({ hint: 7, step: 9 })).toEqual(['/katas/counter#hint-1']);
});

test('a rule has no links in a from-memory attempt, or if the prompt does not name it', () => {
  expect(addressesOf('counts', null)).toEqual([]);
  expect(addressesOf('retired')).toEqual([]);
});

test('an address can link to a rule or a hint, and other fragments lead nowhere', () => {
  expect(placeOf('#rule-one-vote')).toEqual({ kind: 'rule', rule: 'one-vote' });
  expect(placeOf('#hint-3')).toEqual({ kind: 'hint', hint: 3 });
  for (const hash of ['', '#begun', '#hint-0', '#hint-2x', '#rule-', '#rule-"]']) expect(placeOf(hash)).toBeNull();
});
