/** Splits a prompt into its title, its short part and the folds of its fine print. Pure. */
import type { Nodes, Paragraph, Parents, Root, RootContent, Table } from 'mdast';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { markerOf, type Marker } from './markers.ts';

/** Both are Markdown. */
export interface Section {
  title: string;
  text: string;
}

interface Fold extends Section {
  /** A few words on what it holds. Empty if its heading has none. */
  inside: string;
}

export interface Outline {
  title: string;
  short: Section[];
  folds: Fold[];
  /** Text directly under the title or "Fine print". No page shows it, so a test rejects it. */
  loose: string;
}

const parser = unified().use(remarkParse).use(remarkGfm);
export const parseMarkdown = (text: string): Root => parser.parse(text);

/** Works on the parsed text, so that a `##` inside a code block is not mistaken for a heading. */
export function outlineOf(prompt: string): Outline {
  const headings = parseMarkdown(prompt).children.flatMap((node) => {
    if (node.type !== 'heading') return [];
    const from = node.position!.start.offset!;
    const to = node.position!.end.offset!;
    return { depth: node.depth, from, to, title: prompt.slice(from, to).replace(/^#+\s*/, '') };
  });
  const finePrint = headings.find(({ depth, title }) => depth === 2 && title === 'Fine print');
  const isFine = (from: number) => from > (finePrint?.from ?? Infinity);
  const cuts = headings.filter(({ depth, from }) => depth <= (isFine(from) ? 3 : 2));
  const outline: Outline = { title: '', short: [], folds: [], loose: '' };
  for (const [index, cut] of cuts.entries()) {
    const { depth, from, to, title } = cut;
    const text = prompt.slice(to, cuts[index + 1]?.from).trim();
    const [name = '', inside = ''] = title.split(/: (.*)/);
    if (depth === 1) outline.title = title;
    if (depth === 1 || cut === finePrint) outline.loose += text;
    else if (isFine(from)) outline.folds.push({ title: name, inside, text });
    else outline.short.push({ title, text });
  }
  return outline;
}

/** What a marker can end: a paragraph, which may be a list item's, or a table. */
export interface Block {
  node: Paragraph | Table;
  parent: Parents;
  marker: Marker | null;
}

/** In reading order. A marker ends its block, or follows it on a line of its own. */
export function blocksIn(parent: Parents): Block[] {
  return parent.children.flatMap((node: RootContent, index) => {
    if (node.type !== 'paragraph' && node.type !== 'table') return 'children' in node ? blocksIn(node) : [];
    const comment = [node.children.at(-1), parent.children[index + 1]].find((next) => next?.type === 'html');
    return [{ node, parent, marker: comment ? markerOf(comment.value) : null }];
  });
}

/** The words that a reader sees. */
export function plainText(node: Nodes): string {
  if (node.type === 'html') return '';
  if ('value' in node) return node.value;
  if (!('children' in node)) return '';
  const isInline = ['paragraph', 'heading', 'tableCell', 'strong', 'emphasis', 'link'].includes(node.type);
  return node.children.map(plainText).join(isInline ? '' : '\n');
}
