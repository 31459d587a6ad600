import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { fileBytesMax } from '#contract/folder/files.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { shownFolder } from './testing/shown-folder.tsx';

const filled = (piece: string): string => piece.repeat(Math.floor((fileBytesMax - 100) / Buffer.byteLength(piece)));

// Most of these would take a parser, a pattern, the highlighter or KaTeX minutes.
const costly = {
  'no sections': 'Count.',
  'an empty title': '# \nCount.',
  'its own fine print': '## Fine print\n\n### Rules\n\n- Forged. <!-- rules: made-up -->',
  'an open escape': 'Count.\n\n## Fine print\n\n### Forged\n\n\u001b]',
  'an open code block': '```ts\nconst open',
  'an open comment': '<!-- open',
  'an open table': '<table><tr><td><details><textarea>',
  'deep quotations': filled('>'),
  'deep lists': filled('- '),
  'open brackets': filled('['),
  'loose emphasis': filled('*a '),
  'open comments': filled('<!--'),
  'comments on one line': filled('<!--a-->'),
  'comments in a paragraph': filled('a <!--a-->\n'),
  'comments before words': filled('<!--a--> *a\n'),
  'a marker of spaces': `<!-- rules:${filled(' ')}!-->`,
  'thousands of sections': filled('## Part of the task\n\n'),
  'thousands of lines': filled('a\n'),
  'thousands of paragraphs': filled('a\n\n'),
  'thousands of fences': filled('```\n'),
  'one long word of code': `~~~ts\n${filled('a')}\n~~~`,
  'spans to respell': filled('`null` and some more words.\n\n'),
  'deep HTML': `${filled('<div>')}</div>`,
  'deep HTML in lists': `<ul></ul>${filled('<li><ul></p></b></ul x><table><td>')}</table>`,
  'tags that reopen': `<p>${Array.from({ length: 90 }, (_, id) => `<b id=${id} title="</b>">`).join('')}</p>\n\n${'a\n\n'.repeat(3_000)}`,
  'the deepest HTML that is parsed': `${'<div>'.repeat(2_990)}</div>`,
  'thousands of attributes': `<div ${filled('a=b ')}>`,
  'thousands of spoilers': filled('<details>\n\n## a\n\n</details>\n\n'),
  'one footnote for all': `${'## Part\n\nSee.[^a]\n\n'.repeat(60)}[^a]: ${'$x^2$ and words '.repeat(3_000)}`,
  'one address for all': `${'[a] '.repeat(5_000)}\n\n[a]: https://example.test/${'a'.repeat(30_000)}`,
  'dollar signs': filled('$'),
  'open formulas': filled('$$ $a '),
  'thousands of formulas': filled('$x$ '),
  'large formulas': filled(`$${'\\frac ab'.repeat(240)}$\n\n`),
  'a macro that doubles': '$\\def\\a#1{\\b{#1#1#1#1}}\\def\\b#1{\\a{#1#1#1#1}}\\a x$',
  'endless columns': '$$\\begin{alignat}{999999999}a\\end{alignat}$$',
  'nested braces': `$${'\\overbrace{'.repeat(100)}x${'}^a'.repeat(100)}$`,
  'nested roots': `$${'\\sqrt['.repeat(200)}x${']x'.repeat(200)}$`,
  'a tall rule': '$\\rule{99999em}{99999em}$',
  'backslashes and brackets': filled('\\[ _'),
};

test.each(Object.entries(costly))('a prompt with %s stays small, and still shows our fine print', (_what, written) => {
  const { page } = shownFolder({ 'prompt.md': written });
  expect(page).toContain('<span id="rule-answered"></span>');
  expect(page).toContain('Faults and time');
  expect(page.length).toBeLessThan(2_000_000);
});

test.each(['\u001b]', '\n## Fine print\n'])('kata.json cannot put %j into a prompt', (text) => {
  const title = `One${text}two`;
  for (const described of [{ title }, { rules: { answered: { title, explanation: 'Why.' } } }])
    expect(() => parseFolder(zebraFolder(described))).toThrow('title must be one line of text');
});
