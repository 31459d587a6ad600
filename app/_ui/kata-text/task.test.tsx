// @slow
import { describe, expect, test } from 'vitest';
import type { PictureList } from '#contract/folder/pictures.ts';
import { shownFolder } from './testing/shown-folder.tsx';

const pictures: PictureList = {
  'img/ring two.png': {
    kind: 'picture',
    hash: 'abc',
    type: 'image/png',
    width: 400,
    height: 200,
    namedIn: ['prompt.md'],
  },
  'huge.png': { kind: 'left-out', reason: 'it is too large.' },
};
const ring = '/katas/own-1/pictures/abc/ring%20two.png';
const shown = (written: string) => shownFolder({ 'prompt.md': written }, 'python', pictures);
const code = (text: string): string => `<code translate="no">${text}</code>`;

describe('a task shows what its author wrote, and the check has nothing to say', () => {
  test.each<[what: string, written: string, ...markup: string[]]>([
    ['a power', 'Below 2<sup>53</sup>, in x<sub>1</sub>.', 'Below 2<sup>53</sup>, in x<sub>1</sub>.'],
    ['a box', '<div class="warning">\nSave first.\n</div>', '<div>\nSave first.\n</div>'],
    ['a placeholder', 'Send <SUM n> to a Queue<Pending>.', 'Send &lt;SUM n&gt; to a Queue&lt;Pending&gt;.'],
    [
      'placeholders that are also tags',
      'Map <input> to <a> or List<B>.',
      'Map &lt;input&gt; to &lt;a&gt; or List&lt;B&gt;.',
    ],
    ['a placeholder on its own line', '<request>\nand more', '&lt;request&gt;\nand more'],
    ['a placeholder beside a tag', '<b>Send</b> <SUM n>.', '<b>Send</b> &lt;SUM n&gt;.'],
    [
      'a spoiler with a heading',
      '<details><summary>Stuck?</summary>\n\n## Cure\n\n_Repeat._\n\n</details>',
      '<details><summary>Stuck?</summary>\n<h3>Cure</h3>\n<p><em>Repeat.</em></p>\n</details>',
    ],
    [
      'a table in HTML',
      `<table>\n${'<tr><td colspan="2"><b>a_b</b></td></tr>\n'.repeat(150)}</table>`,
      '<td colSpan="2"><b>a_b</b></td>',
    ],
    [
      'a formula',
      'It is $\\lfloor n/2 \\rfloor$.',
      '<span class="formula" translate="no">',
      '<mo stretchy="false">⌊</mo>',
    ],
    [
      'a formula of two lines',
      '$$ a_1 *\nb_2 * c $$\n\nAfter.',
      'display="block"',
      '<msub><mi>b</mi><mn>2</mn></msub>',
      'After.',
    ],
    ['a fenced formula', '```math\nx^2\n```', '<div class="formula"', '<msup>'],
    ['a formula as GitHub writes it', 'So $`x^2`$.', '<msup><mi>x</mi>'],
    ['a formula in a heading', '## Below $2^n$\n\nText.', '<h2>Below <span class="formula"'],
    ['prices', 'Pay $5 or **more**, up to $10 or US$20.', 'Pay $5 or <strong>more</strong>, up to $10 or US$20.'],
    [
      'other dollar signs',
      'Use $HOME/$USER, {"$inc":1,"$set":2}.\n\nPay 3$/h, 4$/Tag.',
      'Use $HOME/$USER, {&quot;$inc',
      '3$/h, 4$/Tag.',
    ],
    ['inner classes', 'Node$1 and Node$Inner', 'Node$1 and Node$Inner'],
    ['a process', 'From <p> to <q>, 2<sup>5</sup> times.', 'From &lt;p&gt; to &lt;q&gt;'],
    ['a comment in preformatted HTML', '<div><pre>\n## merge\n  __x__\n</pre></div>', '## merge\n  __x__'],
    ['a percentage', 'So $p = 5% + x$.', '<mi>x</mi>'],
    ['ranges', '5~10 ms, or 20~30 ms', '5~10 ms, or 20~30 ms'],
    [
      'a comparison beside a tag',
      'If a<b and c>d, <b>stop</b> List<P>.',
      'If a&lt;b and c&gt;d, <b>stop</b> List&lt;P&gt;.',
    ],
    ['a placeholder before its tag', 'ERR <code>, as <code>4</code>, <details> bei null.', '&lt;details&gt; bei null.'],
    ['escaped citations and indices', 'Read \\[1\\] on my_var, \\[2\\] and 矩阵[i][j].', 'Read [1] on my_var'],
    [
      'a reference after a comment',
      '<!-- given --> See [it][p].\n\n[p]: https://example.org/',
      'href="https://example.org/"',
    ],
    ['comments and headings in code', '```\n<!-- a --> b\n## c\n```', '&lt;!-- a --&gt; b\n## c'],
    ['a direction around several sections', '<div dir="rtl">\n\n## A\n\nNode.\n\n</div>', '<p dir="rtl">Node.'],
    ['a variable of the shell', 'Costs $5, says `echo $HOME`.', `Costs $5, says ${code('echo $HOME')}.`],
    [
      'a picture',
      '![A ring](./img/ring%20two.png)',
      `<img src="${ring}" alt="A ring" width="400" height="200" loading="lazy"/>`,
    ],
    ['a smaller picture', '<img src="img/ring two.png" width="100">', 'width="100" height="50"'],
    ['a link to a picture', '[Larger](<img/ring two.png>)', `<a href="${ring}" target="_blank">`],
    [
      'a later definition',
      'See [it][p].\n\n## Limits\n\n[p]: https://example.org/null',
      'href="https://example.org/null"',
    ],
    [
      'a later footnote',
      'So.[^a]\n\n## Limits\n\nAnd.[^b]\n\n[^a]: First.\n[^b]: Second.',
      'href="#user-content-note-prompt-1">[1]</a>',
      'First.</li>\n</ol><h2>Limits',
      '<li id="user-content-note-prompt-2" value="2">Second.',
    ],
    [
      'a link to a heading',
      '[Down](#the-limits)\n\n## The limits\n\nFew.',
      'href="#user-content-the-limits"',
      'id="user-content-the-limits"',
    ],
    [
      'German for zero',
      'Ab null kommt `null`, nie `/dev/null`.',
      `Ab null kommt ${code('None')}, nie ${code('/dev/null')}.`,
    ],
    ['a block of code', '```\nreturn null;\n```', 'return null;'],
    ['a soft hyphen and a word break', 'Nachrichten\u00adfolge ข้อ\u200bความ', 'Nachrichten\u00adfolge ข้อ\u200bความ'],
    ['Hebrew', 'בנו מונה עם add ועם total.\n\nEnglish.', '<p dir="rtl">בנו', '<p>English.'],
    ['Hebrew that begins with a name', '- Node שומר את הסכום', '<ul dir="rtl">'],
    ['words after a comment', '<!-- given --> Call `send`.', `Call ${code('send')}.`],
    ['code with many marks', `\`\`\`\n${'*p[i] = q[i] * r;\n'.repeat(100)}\`\`\``, '*p[i] = q[i] * r;\n*p[i]'],
  ])('%s', (_what, written, ...markup) => {
    const { task, notes } = shown(written);
    for (const part of markup) expect(task).toContain(part);
    expect(notes).toEqual([]);
  });
});

describe('the check names the line of what a page cannot show', () => {
  test.each([
    ['![](ring.png)', 'the picture ring.png is not shown, because the folder has no such file.'],
    ['![](huge.png)', 'the picture huge.png is not shown, because it is too large.'],
    ['![](https://example.org/a.png)', 'the picture https://example.org/a.png is not shown. Copy it into the folder'],
    ['![](../a.png)', 'the picture ../a.png is not shown.'],
    ['[slides](slides.pdf)', 'the link to slides.pdf leads nowhere'],
    ['[code](/src/main.go)', 'the link to /src/main.go leads nowhere'],
    ['[up](#limits)', 'the link to #limits leads nowhere, because the page shows no such heading.'],
    ['[run](javascript:alert(1))', 'the link to javascript:alert(1) leads nowhere.'],
    ['See [the paper][p].', '“[the paper][p].” appears as typed. Define this reference'],
    ['[^a]: Lost.', 'nothing refers to [^a]'],
    ['```mermaid\ngraph LR\n```', 'the mermaid diagram appears as code.'],
    ['```ts\nopen', 'this block of code is never closed.'],
    ['<!-- open', 'this comment is never closed'],
    [
      'So $\\nosuch$.',
      'the formula \\nosuch appears as typed, because KaTeX cannot read it: Undefined control sequence',
    ],
    ['So $\\href{https://example.org}{x}$.', '\\href is not allowed'],
    ['So $ \\frac{a}{b} $.', 'Write a formula between two $ signs'],
    ['So \\(x^2\\).', 'a formula between \\( \\) or \\[ \\] appears as plain text.'],
    ['<iframe src="https://example.org"></iframe>', 'the HTML tag <iframe> and its content are not shown.'],
    ['<font color="red">Red</font>', 'the HTML tag <font> is left out'],
    ['<span style="color: red">Red</span>', 'the style of the HTML tag <span> is left out.'],
    ['<div>Call `send`</div>', 'leave a blank line between HTML and Markdown.'],
    ['![[ring.png]]', 'That is another program’s markup.'],
    ['<summary>$2f+1$</summary>', 'with a blank line between it and HTML.'],
    ['So \\[ n > 3f \\].', 'appears as plain text.'],
    ...['2*n*m', '2**10 or 2**20', 'a/*.tmp or b/*.tmp', 'Write __init__'].map((one) => [
      one,
      'a pair of * or _ makes',
    ]),
    ['<!-- TODO\n\n## Lost\n\nSo. <!-- given -->', 'this comment is never closed'],
    ['| c | 3 |', '“| c | 3 |” appears as typed.'],
    ['[Help](#hint-9)', 'the link to #hint-9 leads nowhere.'],
    ['[Next](/katas/nothing-here)', 'the link to /katas/nothing-here leads nowhere.'],
    ['> [!NOTE]\n> Mind this.', '“[!NOTE]” appears as typed.'],
    ['\u202Eesrever', 'the character U+202E could hide or reorder text'],
    ['Call `se\u200bnd`.', 'the character U+200B could hide or reorder text'],
    ['So. <!-- rules: nothing-lots -->', 'kata.json has no rule nothing-lots.'],
    ['So. <!-- givn -->', '<!-- givn --> is no marker here.'],
    ['*a '.repeat(300), 'this has too much markup to format'],
  ])('%j', (written, sentence) => {
    const { notes } = shown(`First.\n\n## Second\n\n${written}`);
    expect(notes).toEqual([expect.stringContaining(sentence)]);
    expect(notes[0]).toMatch(/^Line 5: /);
  });

  test('a cell that the table has no column for', () => {
    expect(shown('| a |\n|---|\n| 1 |\n| `x|y` |').notes).toContainEqual(
      expect.stringMatching(/^Line 4: this row has more/),
    );
  });

  test.each(['<br>\n<br>\n**bold**', 'a\nb\n\u202Ec', 'a\nb\n\\(x\\)', '<div>\n</div>\n`a`'])(
    'the third line of %j',
    (written) => {
      expect(shown(`First.\n\n${written}`).notes).toEqual([expect.stringMatching(/^Line 5: /)]);
    },
  );

  test('a tag below a comment of several lines', () => {
    expect(shown('<div>\n<!-- a\nb -->\n<font size=1>x</font>\n</div>').notes).toEqual([
      expect.stringMatching(/^Line 4: /),
    ]);
  });
});

test('an escaped <!-- begins no comment', () => {
  expect(shown('So \\<!-- begins one.\n\nMiddle.\n\nIt ends with -->').task).toContain('Middle.');
});

test('what an author hid in HTML stays hidden', () => {
  const { page } = shown('<div hidden>Secret</div>\n\n<p style="display: none">Secret</p>\n\nA <!-- Secret --> b.');
  expect(page).not.toContain('Secret');
});
