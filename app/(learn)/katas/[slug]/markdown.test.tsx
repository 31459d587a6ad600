import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { ProseText } from '../../../_ui/prose/prose-text.tsx';
import { Markdown } from './markdown.tsx';

const prompt =
  '# Title\n\nThe task.\n\n## Rules\n\n### Detail\n\n~~~\n## Code\n~~~\n\n## The `verify` call\n\n## Rules';
const render = (text: string) => renderToStaticMarkup(<Markdown text={text} withContents />);
const captured = (pattern: RegExp) => [...render(prompt).matchAll(pattern)].map(([, group]) => group);

test('the table of contents lists the sections as plain text, without title, subsections or code blocks', () => {
  expect(captured(/<a [^>]+>(.*?)<\/a>/g)).toEqual(['Rules', 'The verify call', 'Rules']);
});

test('each link points to its own focusable heading, even if two have the same text', () => {
  const targets = captured(/href="#(.+?)"/g);
  expect(new Set(targets).size).toBe(3);
  expect(captured(/<h3 id="(.+?)" tabindex="-1">/g)).toEqual(targets);
});

test('it appears between the task and the first section', () => {
  expect(render(prompt)).toMatch(/The task\.<\/p>\s*<nav [^>]*aria-label="Contents".*<\/nav><h3/);
});

test('a prompt with fewer than two sections has none', () => {
  for (const text of ['', '# Title', '# Title\n\n## Rules']) expect(render(text)).not.toContain('<nav');
});

test('hints and text written by learners have none', () => {
  expect(renderToStaticMarkup(<Markdown text={prompt} />)).not.toMatch(/<nav|prompt-section/);
  expect(renderToStaticMarkup(<ProseText text={prompt} />)).not.toMatch(/<nav|prompt-section/);
});
