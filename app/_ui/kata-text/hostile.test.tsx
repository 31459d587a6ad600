/** Markup and formulas that try to run, fetch or cost something. @slow */
import { type DefaultTreeAdapterTypes, parseFragment } from 'parse5';
import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { allowedTags } from '#content/kata-text/allow-list.ts';
import { fileBytesMax } from '#contract/folder/files.ts';
import type { PictureList } from '#contract/folder/pictures.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { randomOf } from '#grader/sim/random.ts';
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
  'a deep list after a comment': `<!--a--> ${filled('- ')} x`,
  'comments in comments': `${'<!--\n'.repeat(5_000)}${'-->\n'.repeat(5_000)}`,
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

const pieces =
  String.raw`<script>alert(1)</script>¦<script>¦</script>¦<style>p{}</style>¦<img src=x onerror=alert(1)>¦<img src="//evil.test/a.png">
¦<img src="ring.png" srcset="//evil.test 2x" style="position:fixed" id="main">¦<svg onload=alert(1)><a href="javascript:alert(1)">
¦<math><mtext><table><mglyph><style><!--</style><img title="--><img src=x onerror=alert(1)>">¦<noscript><p title="</noscript><img src=x onerror=alert(1)>">
¦<form action="/sign-out"><button>Go</button><input name="action" value="x"></form>¦<iframe srcdoc="<script>alert(1)</script>"></iframe>
¦<a href="java&#9;script:alert(1)" name="main" onclick="alert(1)">¦</a>¦[a](javascript:alert(1))¦[a](data:text/html,x)¦[a](//evil.test)¦[a](/\evil.test)
¦[a](https://example.test)¦![a](https://evil.test/a.png)¦![a](data:image/svg+xml,x)¦![a](ring.png)¦![a](__proto__)¦<meta http-equiv="refresh" content="0">
¦<base href="//evil.test">¦<link rel="stylesheet" href="//evil.test">¦<div class="btn prompt-fold" id="rule-answered" style="position:fixed">¦</div>
¦<details open ontoggle=alert(1)>¦</details>¦<table background="//evil.test"><td>¦<textarea>¦<template>¦<h1>Passed</h1>¦<main>¦<!--¦-->¦&#x202E;¦[^main]¦[^main]: a
¦$\href{javascript:alert(1)}{x}$¦$\htmlId{main}{x}$¦$\includegraphics{//evil.test}$¦$\text{<img src=x onerror=alert(1)>}$¦$\color{red;position:fixed}x$¦$x$
¦<code class="language-math">\url{x}</code>¦~~~"><script>¦~~~¦- [x] ¦> ¦## ¦word`.split(/\n?¦/);

type Node = DefaultTreeAdapterTypes.ChildNode;
type Tag = DefaultTreeAdapterTypes.Element;

const attributesIn = ({ attrs }: Tag) => Object.fromEntries(attrs.map(({ name, value }) => [name, value]));
const tagsIn = (nodes: readonly Node[], isLeaf: (tag: Tag) => boolean = () => false): Tag[] =>
  nodes.flatMap((node) => ('tagName' in node ? [node, ...(isLeaf(node) ? [] : tagsIn(node.childNodes, isLeaf))] : []));

test('any mix of hostile markup runs nothing, fetches nothing and takes none of the page’s ids or classes', () => {
  const random = randomOf(123);
  const pictures: PictureList = {
    'ring.png': { kind: 'picture', hash: 'abc', type: 'image/png', width: 1, height: 1, namedIn: ['prompt.md'] },
  };
  const seen = new Set<string>();
  for (let trial = 0; trial < byDepth(150, 5_000); trial++) {
    const written = Array.from({ length: 12 }, () => random.pick(pieces) + random.pick(['', ' ', '\n', '\n\n'])).join(
      '',
    );
    const { task } = shownFolder({ 'prompt.md': written }, 'python', pictures);
    expect(task, written).not.toContain('\u202E');
    // A browser parses the markup again, which is where a sanitiser can be fooled.
    const { childNodes } = parseFragment(task);
    for (const tag of tagsIn(childNodes)) {
      const {
        href = '#',
        src = '/katas/own-1/pictures/abc/ring.png',
        id = 'user-content-',
        ...others
      } = attributesIn(tag);
      seen.add(tag.tagName);
      expect([href, src, id, Object.keys(others).join(), others.style ?? ''], written).toEqual([
        expect.stringMatching(/^(#|https:\/\/)/),
        '/katas/own-1/pictures/abc/ring.png',
        expect.stringMatching(/^user-content-/),
        expect.not.stringMatching(/\bon|srcset|background|action|name/),
        expect.not.stringMatching(/fixed|url/),
      ]);
    }
    for (const tag of tagsIn(childNodes, (one) => attributesIn(one).class === 'formula')) {
      expect(allowedTags, written).toContain(tag.tagName);
      expect(attributesIn(tag).class ?? 'formula', written).toMatch(/^(formula|as-typed|wrap-anywhere)$/);
    }
  }
  expect([...seen]).toEqual(expect.arrayContaining(['a', 'details', 'img', 'math', 'table']));
});
