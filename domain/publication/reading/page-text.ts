/** Extracts the text that a reader sees from HTML, Markdown and plain text. */
import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { type DefaultTreeAdapterTypes, parse } from 'parse5';
import { isFootnoteMark, isFrame, isInline, isUnseen, textIn } from './elements.ts';

export interface PageText {
  /** Empty if the page has none. */
  title: string;
  text: string;
  /** The text without the site's menus, links and notices. */
  body: string;
}

type Step = { node: DefaultTreeAdapterTypes.Node | '\n'; inFrame: boolean };

/** Takes a page or a fragment. It keeps its own stack, because deeply nested elements would overflow the call stack. */
export function htmlText(html: string): PageText {
  let title = '';
  let heading = '';
  let text = '';
  let body = '';
  const left: Step[] = parse(withEndTags(withoutEmbeddedFiles(html))).childNodes.map((node) => ({
    node,
    inFrame: false,
  }));
  for (let step = left.pop(); step !== undefined; step = left.pop()) {
    const { node } = step;
    if (node === '\n' || 'value' in node) {
      const part = node === '\n' ? node : node.value;
      text += part;
      if (!step.inFrame) body += part;
    } else if ('tagName' in node) {
      if (node.tagName === 'title') title ||= textIn(node).trim();
      if (isUnseen(node) || isFootnoteMark(node)) continue;
      if (node.tagName === 'h1') heading ||= textIn(node).trim();
      // An unclosed header swallows the rest of the page, but the main content is never part of the frame.
      const inFrame = node.tagName !== 'main' && (step.inFrame || isFrame(node));
      const { childNodes } = 'content' in node ? node.content : node;
      const inner: Step['node'][] = isInline(node) ? childNodes : ['\n', ...childNodes, '\n'];
      for (const child of inner.toReversed()) left.push({ node: child, inFrame });
    }
  }
  return { title: title || heading, text: tidy(text), body: tidy(body) };
}

/** Renders Markdown as GitHub does. Embedded HTML is safe, because only its text is kept. */
export function markdownText(source: string): PageText {
  const frontMatter = /^---\n[\w-]+:.*?\n---\n/s.exec(source)?.[0] ?? '';
  // Copied text brings no-break spaces, which Markdown does not accept after a heading's or a list's mark.
  const markdown = withoutEmbeddedFiles(source.slice(frontMatter.length)).replaceAll('\u00A0', ' ');
  const page = htmlText(
    micromark(markdown, { allowDangerousHtml: true, extensions: [gfm()], htmlExtensions: [gfmHtml()] }),
  );
  return { ...page, title: /^title: *(["']?)(.+)\1$/m.exec(frontMatter)?.[2] ?? page.title };
}

/** Takes a short first line for the title. */
export function plainText(text: string): PageText {
  const [line = ''] = text.split('\n', 1);
  return { title: line.length <= 120 ? line : '', text, body: text };
}

/** Images and fonts can make up nearly all of a file, and both parsers would read them a character at a time. */
const withoutEmbeddedFiles = (source: string): string => source.replaceAll(/;base64,[\w+/=]{100}[\w+/=]*/g, ';base64,');

/**
 * XHTML may write `<script/>`. To an HTML parser that only opens the element, which then swallows the rest of the page.
 */
const withEndTags = (html: string): string =>
  html.replaceAll(/<(script|style|title|iframe|textarea|noscript)\b[^<>]{0,2000}\/>/gi, (tag, name: string) =>
    /["'\s]\/>$|^<\w+\/>$/.test(tag) ? `${tag}</${name}>` : tag,
  );

const tidy = (text: string): string =>
  text
    .replaceAll(/[^\S\n]+/g, ' ')
    .replaceAll(/ ?\n[ \n]*/g, '\n')
    .trim();
