import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { renderGuide } from './guide-text.tsx';
import { addressOf, guides, isGuide, linkTarget } from './guides.ts';

test('only the listed pages are guides, so an address cannot reach another file', () => {
  expect(['editor', 'adding-a-kata', '../README', 'constructor'].filter(isGuide)).toEqual(['editor']);
});

test('a link leads to another guide, and becomes text if the site does not show its target', () => {
  const links = ['learning.md#keys', 'editor.md', '#keys', 'adding-a-kata.md', '../README.md'];
  expect(links.map(linkTarget)).toEqual(['/help#keys', '/help/editor', '#keys', null, null]);
});

test('the page on the protocol offers the Java starter for download', async () => {
  expect(renderToStaticMarkup(await renderGuide('protocol'))).toContain('<a href="/examples/Raft.java" download="">');
});

test('every link between the guides finds its heading', async () => {
  const pages = new Map<string, string>();
  for (const guide of Object.keys(guides).filter(isGuide))
    pages.set(addressOf(guide), renderToStaticMarkup(await renderGuide(guide)));
  const links = [...pages].flatMap(([own, html]) =>
    [...html.matchAll(/href="(\/help[^"#]*)?#([^"]+)"/g)].map(([, page = own, anchor]) => ({ page, anchor })),
  );
  expect(links.length).toBeGreaterThan(5);
  expect(links.filter(({ page, anchor }) => !pages.get(page)?.includes(` id="${anchor}"`))).toEqual([]);
});
