import { describe, expect, it } from 'vitest';
import { filler, page, read } from '../testing/reports.ts';

describe('plain text', () => {
  it.each(['\n', '\r\n', '\r', '\r\r\n'])('plain text keeps lines that end in %j', async (end) => {
    const lines = ['The outage', '', filler, 'At 5 < 7 & <host> lost its con-', 'nections.'];
    expect(await read(lines.join(end))).toMatchObject({ title: 'The outage', text: lines.join('\n'), words: 114 });
  });

  it.each([
    'It began with <html> and ended.',
    '# restart *all*',
    'Date: 3 May',
    '<https://example.org>',
    'PK was on call.',
  ])('plain text that opens with %j stays plain', async (line) =>
    expect((await read(`${line}\n${filler}`)).text).toBe(`${line}\n${filler}`),
  );

  it('plain text loses stray control characters', async () => {
    expect((await read(`\u001b[32m${filler}\u0000\u001a`)).text).toBe(filler);
  });
});

describe('HTML', () => {
  it.each([
    ['inline markup and entities', 'un<b>able</b> to&nbsp;<a href="/x">cope</a> &mdash; &#8230;', 'unable to cope — …'],
    ['list items', '<ul><li>first<li>second</ul>', 'first\nsecond'],
    ['scripts and styles', '<script>a</script><style>b</style><noscript>c</noscript><!-- d -->seen', 'seen'],
    ['XHTML’s empty elements', '<script src="a.js"/><iframe src="b" /><style/>seen', 'seen'],
    ['hidden parts', '<div hidden>a</div><svg><text>b</text></svg><template>c</template>seen', 'seen'],
    ['collapsed sections', '<div hidden="until-found">a</div><div hidden role="tabpanel">b</div>', 'a\nb'],
    ['a streamed part', '<div hidden id="S:1a">late</div>', 'late'],
    ['a shadow DOM', '<x-post><template shadowrootmode="open">inside</template></x-post>', 'inside'],
    ['a link in a superscript', 'lagged<sup><a href="#1">[1]</a>, <a href="#2">2</a></sup> and', 'lagged and'],
    ['a superscript in a link', 'lagged<a href="#a"><sup>a</sup></a> and', 'lagged and'],
    [
      'other superscripts',
      '2<sup>32</sup> <a href="/">10<sup>3</sup></a> <sup>see <a>this</a></sup>',
      '232 103 see this',
    ],
    ['deep nesting', `${'<div>'.repeat(100_000)}deep`, 'deep'],
    ['very many siblings', `${'<br>'.repeat(150_000)}wide`, 'wide'],
    ['5 MB of images', `<img src="data:image/png;base64,${'A'.repeat(5e6)}">caption`, 'caption'],
  ])('HTML with %s gives the text that a learner would quote', async (_, html, text) => {
    expect(await read(page(`<p>${filler}</p>${html}`))).toMatchObject({ title: 'Report', text: `${filler}\n${text}` });
  });

  it.each([
    ['an element', '\n <article>'],
    ['a meta tag', '<meta charset="utf-8">'],
    ['a long comment', `<!-- ${'licence '.repeat(1000)} --><html>`],
    ['an XML declaration', '<?xml version="1.0"?>'],
  ])('the reader recognises HTML that opens with %s', async (_, start) => {
    expect(await read(`${start}<h1>Q&amp;A</h1><p>${filler}`)).toMatchObject({ title: 'Q&A', text: `Q&A\n${filler}` });
  });

  it('the reader recognises HTML that opens with text or is named .md', async () => {
    expect((await read(`Q&amp;A<p>${filler}</p>`, 'copy.html')).text).toBe(`Q&A\n${filler}`);
    expect((await read(page(`\n\n    <p>${filler}</p>`), 'view.md')).text).toBe(filler);
  });
});

describe('Markdown', () => {
  const markdown = `# Lost writes\n\n${filler}\n\n- **One** [node](https://example.org)[^1] set \`a_b\`\n\n| x |\n|---|\n| y |\n\n[^1]: A note.`;
  const text = `Lost writes\n${filler}\nOne node set a_b\nx\ny\nFootnotes\nA note.`;

  it.each(['report.md', 'report.txt'])('the reader renders Markdown named %s', async (name) => {
    expect(await read(markdown, name)).toMatchObject({ title: 'Lost writes', text });
  });

  it('Markdown may have no-break spaces after its marks', async () => {
    expect(await read(markdown.replaceAll(' ', '\u00A0'), 'a.md')).toMatchObject({ text });
  });

  it('Markdown may open with a comment or front matter', async () => {
    expect(await read(`<!-- draft -->\n${markdown}`, 'A.MD')).toMatchObject({ text });
    expect(await read(`---\ntitle: "Outage"\n---\n${markdown}`, 'a.md')).toMatchObject({ title: 'Outage', text });
  });
});

describe('a single-file page or an email', () => {
  const mime = (...parts: string[]): string =>
    `From: <Saved by Blink>\nSubject: =?utf-8?Q?Caf=C3=A9?=\nMIME-Version: 1.0\nContent-Type: multipart/related;\n\tboundary="B"\n\n${parts.map((part) => `--B\nContent-Type: ${part}\n`).join('')}--B--\n`;
  const quoted = (html: string) => `text/html\nContent-Transfer-Encoding: quoted-printable\n\n${html}<p>${filler}`;
  const saved = mime(quoted('<p id=3D"a">It=E2=\n=80=99s down'), 'text/css\n\np { color: red }');
  const base64 = Buffer.from(`It’s down\n${filler}`).toString('base64');

  it.each([
    ['CRLF', saved.replaceAll('\n', '\r\n')],
    ['CR', saved.replaceAll('\n', '\r')],
    ['UTF-16', Buffer.from(`\uFEFF${saved}`, 'utf16le')],
    ['windows-1252', mime(quoted('<meta charset=3Dwindows-1252>It=92s down'))],
    ['base64', mime(`text/plain; charset=utf-8\nContent-Transfer-Encoding: base64\n\n${base64}`)],
  ])('the reader unpacks a report from %s', async (_, file) => {
    expect(await read(file)).toMatchObject({ title: 'Café', text: `It’s down\n${filler}` });
  });

  it('the reader says so if the report is missing or attached', async () => {
    await expect(read(mime('image/png\n\nx'))).rejects.toThrow('single-file page (MHTML)');
    const attached = mime('text/plain\n\nHere.', 'application/pdf\nContent-Disposition: attachment\n\nx');
    await expect(read(attached)).rejects.toThrow('email with an attachment');
  });
});

describe('a file without a report', () => {
  it.each([
    ['a PDF', `%PDF-1.7\n${filler}`],
    ['a PDF', `junk\n%PDF-1.4\n1 0 obj ${filler}`],
    ['(RTF)', `{\\rtf1 ${filler}}`],
    ['a Word document', 'PK\x03\x04 word/document.xml'],
    ['a Word document', `\xd0\xcf\x11\xe0${Buffer.from('WordDocument', 'utf16le').toString('latin1')}`],
    ['an OpenDocument text', 'PK\x03\x04 opendocument.text'],
    ['a ZIP archive', 'PK\x03\x04 report.html'],
    ['a Safari web archive', `bplist00${page(filler)}`],
    ['a gzip archive', '\x1f\x8b\x08'],
    ['an image', '\x89PNG\r\n'],
    ['JSON data', `{"body": "${filler}"}`],
    ['a shortcut', '[InternetShortcut]\r\nURL=https://example.org'],
    ['isn’t a text file', '\x01\x02\x03 abc'.repeat(99)],
    ['is empty', ''],
    ['more than 2 MB of text', 'word '.repeat(500_000)],
    ['If a script fills the page', page('<div id="root"></div><script>fill()</script>')],
  ])('a file without a report gets the message “%s” under any name', async (words, raw) => {
    await expect(read(Buffer.from(raw, 'latin1'), 'report.html')).rejects.toThrow(words);
  });
});
