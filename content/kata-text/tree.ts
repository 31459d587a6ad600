/** What the modules that read a kata's Markdown share about its tree. Pure. */
import type { Nodes, Parents, RootContent } from 'mdast';

/** Something that learners will not read as its author wrote it. The sentence says what to do about it. */
export interface TextNote {
  line: number;
  sentence: string;
}

export const firstLine = (node: { position?: { start: { line: number } } | undefined }): number =>
  node.position?.start.line ?? 1;

export const linesBefore = (text: string, at: number): number => text.slice(0, at).split('\n').length - 1;

/** The node and all that it holds, in reading order. */
export function descendants(node: Nodes, found: Nodes[] = []): Nodes[] {
  found.push(node);
  if ('children' in node) for (const child of node.children) descendants(child, found);
  return found;
}

/** Replaces each node below `parent`, innermost first, with the nodes that `replace` returns for it. */
export function replaceNodes(parent: Parents, replace: (node: RootContent) => RootContent | RootContent[]): void {
  const children = parent.children.flatMap((node: RootContent) => {
    if ('children' in node) replaceNodes(node, replace);
    return replace(node);
  });
  Object.assign(parent, { children });
}

/** It stops at the last end, because each unclosed comment after that would be searched to the text's end. */
export const matchComments = (html: string): RegExpExecArray[] => [
  ...html.slice(0, html.lastIndexOf('-->') + '-->'.length).matchAll(/<!--.*?-->/gs),
];

export const withoutComments = (html: string): string =>
  html.includes('<!--') ? html.replaceAll(/<!--.*?(?:-->|$)/gs, (comment) => comment.replaceAll(/[^\n]/g, '')) : html;

export const isComment = (node: Nodes): boolean => node.type === 'html' && withoutComments(node.value).trim() === '';

/** The words that a reader sees. */
export function plainText(node: Nodes): string {
  if (node.type === 'html') return '';
  if ('value' in node) return node.value;
  if (!('children' in node)) return '';
  const isInline = ['paragraph', 'heading', 'tableCell', 'strong', 'emphasis', 'delete', 'link'].includes(node.type);
  return node.children.map(plainText).join(isInline ? '' : '\n');
}

/** For a note that quotes its author. An address ends with the name that they will know. */
export const excerpt = (text: string): string => {
  const line = text.trim().replaceAll(/\s+/g, ' ');
  return line.length > 60 ? `${line.slice(0, 35)}…${line.slice(-25)}`.toWellFormed() : line;
};
