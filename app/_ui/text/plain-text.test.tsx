import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { PlainText } from './plain-text.tsx';

const shown = (text: string) =>
  renderToStaticMarkup(<PlainText text={text} />).replaceAll(/<\/?div[^>]*>| (dir|translate)="\w+"/g, '');

test('code in backticks is set as code, and a lone backtick stays', () => {
  expect(shown('Is `term` stale?\nA ` alone')).toBe('<p>Is <code>term</code> stale?\nA ` alone</p>');
});

test('lines between fences are set as a block', () => {
  expect(shown('Try:\n```ts\nif (a)\n  b();\n```\nThen run.')).toBe(
    '<p>Try:</p><pre>if (a)\n  b();</pre><p>Then run.</p>',
  );
});

test('markup, links and characters that reorder text have no effect', () => {
  expect(shown('<img src=x> [a](https://example.org) \u202eb')).toBe(
    '<p>&lt;img src=x&gt; [a](https://example.org) ⟨U+202E⟩b</p>',
  );
});

test('a text with over 100 backticks appears as typed', () => {
  expect(shown('`a` '.repeat(50))).toBe(`<p>${'<code>a</code> '.repeat(50)}</p>`);
  expect(shown('`a` '.repeat(51))).toBe(`<p>${'`a` '.repeat(51)}</p>`);
});

// A search that starts again at each line break takes minutes here.
test('blank lines stay, however many there are, except around a block', () => {
  const gap = '\n'.repeat(300_000);
  expect(shown(`a${gap}b${gap}\`\`\`\nc\n\`\`\`${gap}d`)).toBe(`<p>a${gap}b</p><pre>c</pre><p>d</p>`);
});
