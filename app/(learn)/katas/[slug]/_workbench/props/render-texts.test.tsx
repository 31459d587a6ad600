import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { catalogue, findKata } from '#content/catalogue.ts';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { plainSetting } from '#content/kata-files/worded.ts';
import { parseOurText } from '#content/kata-text/parse-text.ts';
import { guidedRules, promptOutline } from '#content/kata-text/prompt-outline.ts';
import { ProseText } from '#ui/prose/prose-text.tsx';
import { renderTexts } from './render-texts.tsx';
import { Markdown, renderSections } from '#ui/kata-text/markdown.tsx';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { promptParts } from '#ui/kata-text/prompt.tsx';

const raft = await readShippedMaterial('raft-election');
const shownRaft = { kind: 'shown' as const, ...raft.texts, inWordsOf: raft.textsIn };

const prompt = `# Title

## Task

In short. <!-- rules: both short -->

## Fine print

### The \`verify\` call: what it returns: pairs

- Exactly. <!-- rules: both also -->
- Again. <!-- rules: both -->

| Mine |
|---|
| 1 |

<!-- rules: table -->
`;
const markup = renderToStaticMarkup(
  <PromptView parts={promptParts(promptOutline(parseOurText(prompt)), plainSetting)} />,
);

test('the task keeps its rules in detail in one closed fold', () => {
  const [before, fold] = markup.split(/<details[^>]*>/);
  expect(before).toContain('In short.');
  expect(fold).toMatch(
    /Rules in detail.*<\/summary>.*The <code translate="no">verify<\/code> call.*what it returns: pairs.*Exactly/s,
  );
  expect(markup).not.toMatch(/<details[^>]* open/);
});

test('a rule links to its first mention in the fine print, or else in the short part', () => {
  expect(markup).toContain('<p><span id="rule-short"></span>In short.');
  expect(markup).toContain('<li><span id="rule-both"></span><span id="rule-also"></span>Exactly.');
  expect(markup).toContain('<li>Again.');
  expect(markup).toMatch(/<div>\s*<span id="rule-table"><\/span>\s*<table>/);
});

test.each(catalogue)('$slug shows no marker, and has one anchor for each link', async ({ slug }) => {
  const texts = (await readShippedMaterial(slug)).textsIn('typescript');
  const hints = renderSections(texts.hints, texts);
  const shown = renderToStaticMarkup(
    <>
      <PromptView parts={promptParts(texts.prompt, texts)} />
      {hints}
    </>,
  );
  expect(shown).not.toMatch(/!--|--&gt;/);
  const anchored = [...shown.matchAll(/id="rule-(.+?)"/g)].map(([, rule]) => rule!);
  const linked = guidedRules(texts).map(({ rule }) => rule);
  expect(anchored.sort()).toEqual(linked.sort());
});

test('a page carries texts only for the language families in use', async () => {
  const kata = findKata('raft-election')!;
  const texts = await readKataTexts('raft-election');
  const carried = (...languages: unknown[]) => renderTexts(kata, shownRaft, { languages, fromMemory: false });
  expect(Object.keys(carried('javascript', 'no language'))).toEqual(['typescript', 'javascript']);
  expect(Object.keys(carried('typescript', 'python'))).toEqual(['typescript', 'javascript', 'python']);
  expect(Object.keys(carried('typescript', 'python', 'go'))).toEqual(kata.languages);
  const { contracts, starters } = texts;
  expect(carried('python', undefined)).toEqual({
    python: {
      rendered: expect.anything(),
      listing: expect.anything(),
      contract: contracts.python,
      starters: { python: starters.python },
    },
  });
});

test('a from-memory page uses the bare signatures as its starter, even once the prompt is shown', async () => {
  const kata = findKata('raft-election')!;
  const texts = await readKataTexts('raft-election');
  const { signatures } = texts;
  const needs = { languages: ['python'], fromMemory: true };
  const starters = { python: signatures.python };
  expect(
    renderTexts(kata, { kind: 'hidden', message: '', signatures, contracts: { python: 'x: int' } }, needs),
  ).toEqual({
    python: { rendered: null, listing: expect.anything(), contract: 'x: int', starters },
  });
  expect(renderTexts(kata, shownRaft, needs).python?.starters).toEqual(starters);
});

test('code keeps its colours, and a browser’s translator leaves it and quotations alone', () => {
  const text = 'Call `send`.\n\n~~~js\nreturn;\n~~~\n\n> As published.';
  const ours = renderToStaticMarkup(<Markdown text={text} />);
  for (const shown of [ours, renderToStaticMarkup(<ProseText text={text} />)]) {
    expect(shown).toContain('<code translate="no">send</code>');
    expect(shown).toContain('<pre tabindex="0" translate="no">');
    expect(shown).toContain('<blockquote translate="no">');
  }
  expect(ours).toContain('<span class="hljs-keyword">return</span>');
});
