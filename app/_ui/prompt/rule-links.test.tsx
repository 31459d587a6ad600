import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { hintSections } from '#content/kata-text/hints.ts';
import { parseOurText } from '#content/kata-text/parse-text.ts';
import { guidedRules, promptOutline } from '#content/kata-text/prompt-outline.ts';
import { placeOf } from './place.ts';
import { RuleGuideProvider, RuleLinks } from './rule-links.tsx';

const rules = guidedRules({
  prompt: promptOutline(parseOurText('Count. <!-- rules: counts merges -->\n\nSum. <!-- rules: sums -->')),
  hints: hintSections(parseOurText('## A\n\n<!-- rules: counts -->\n## B\n\n<!-- rules: merges counts -->')),
});

function addressesOf(rule: string, guide: { kata: string; rules: typeof rules } | null = { kata: 'counter', rules }) {
  const markup = renderToStaticMarkup(
    <RuleGuideProvider guide={guide}>
      <RuleLinks rule={rule} />
    </RuleGuideProvider>,
  );
  return [...markup.matchAll(/href="(.+?)"/g)].map(([, address]) => address);
}

test('a broken rule links to its sentence and to the first hint that names it', () => {
  expect(addressesOf('counts')).toEqual(['/katas/counter#rule-counts', '/katas/counter#hint-1']);
  expect(addressesOf('merges')).toEqual(['/katas/counter#rule-merges', '/katas/counter#hint-2']);
  expect(addressesOf('sums')).toEqual(['/katas/counter#rule-sums']);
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
