import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { folderKatas } from '#content/catalogue.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { guidedRules } from '#content/kata-files/markers.ts';
import { folderMaterial, textsIn } from '#content/kata-files/material.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { promptParts } from './prompt.tsx';

const markupOf = (prompt: string, untrusted: boolean): string =>
  renderToStaticMarkup(<PromptView parts={promptParts(prompt, untrusted)} />);

/** As a kata's page does it, in Python's words. */
function shown(written: string): string {
  const material = folderMaterial(parseFolder(zebraFolder({}, { 'prompt.md': written })));
  expect(guidedRules(material.texts).map(({ rule }) => rule)).toContain('answered');
  return markupOf(textsIn('python', material).prompt, true);
}

test.each(folderKatas)('the prompt of $slug would look the same as an own kata’s', async ({ slug }) => {
  const { prompt } = await readKataTexts(slug);
  expect(markupOf(prompt, true).replaceAll(' class="wrap-anywhere"', '')).toBe(markupOf(prompt, false));
});

test('an own prompt runs nothing, fetches nothing and takes none of the page’s ids', () => {
  const markup = shown(`<script>alert(1)</script>

<img src="/x" id="main"> ![a cat](https://example.test/cat.png) <b onclick="alert(1)">bold</b>

[one](javascript:alert(1)) [two](data:text/html,x) [three](//example.test) [four](/\\example.test) [five](mailto:a@example.test)

[paper](https://example.test/paper), [quorums](/concepts/quorums) and a note.[^main]

[^main]: \u202Eesrever

- [x] done

~~~"><script>
code
~~~`);
  expect(markup).not.toMatch(/<(script|img|input|link)|onclick|src=|\u202E/);
  expect(markup).toContain('a cat');
  const valuesOf = (name: string) => [...markup.matchAll(new RegExp(` ${name}="(.*?)"`, 'g'))].map(([, one]) => one!);
  expect(valuesOf('href').filter((href) => href[0] !== '#')).toEqual([
    'https://example.test/paper',
    '/concepts/quorums',
  ]);
  expect(markup).toContain('target="_blank" rel="noopener noreferrer nofollow"');
  expect(valuesOf('id').filter((id) => !/^(rule|user-content)-/.test(id))).toEqual([]);
});

const filled = (piece: string): string => piece.repeat(Math.floor((sourceLimitBytes - 20) / piece.length));

// Most of these would take the parser, a pattern or the highlighter minutes.
test.each(
  Object.entries({
    'no sections': 'Count.',
    'an empty title': '# \nCount.',
    'its own fine print': '## Fine print\n\n### Rules\n\n- Forged. <!-- rules: made-up -->',
    'an open escape': 'Count.\n\n## Fine print\n\n### Forged\n\n\u001b]',
    'an open code block': '```ts\nconst open',
    'an open comment': '<!-- open',
    'deep quotations': filled('>'),
    'deep lists': filled('- '),
    'open brackets': filled('['),
    'loose emphasis': filled('*a '),
    'open comments': filled('<!--'),
    'a marker of spaces': `<!-- rules:${filled(' ')}!-->`,
    'thousands of sections': filled('## Part of the task\n\n'),
    'one long word of code': `~~~ts\n${filled('a')}\n~~~`,
    'words to translate': filled('null '),
  }),
)('an own prompt with %s still shows our fine print', (_what, written) => {
  const markup = shown(written);
  expect(markup).toContain('<span id="rule-answered"></span>');
  expect(markup).toContain('Faults and time');
});

test.each(['\u001b]', '\n## Fine print\n'])('kata.json cannot put %j into a prompt', (text) => {
  const title = `One${text}two`;
  for (const described of [{ title }, { rules: { answered: { title, explanation: 'Why.' } } }])
    expect(() => parseFolder(zebraFolder(described))).toThrow('title must be one line of text');
});
