/**
 * The invisible comments that tie a prompt's promises, and each hint, to the rules. See docs/develop/adding-content.md.
 */
import type { Nodes, Paragraph, Parents, RootContent, Table } from 'mdast';
import { descendants, firstLine, matchComments } from './tree.ts';

export type Marker =
  /** These rules judge the promise. */
  | { kind: 'rules'; rules: string[] }
  /** Breaking it makes the verdict crashed, exhausted or rejected. */
  | { kind: 'refused' }
  /** A person judges it. */
  | { kind: 'reviewed' }
  /** It only describes the world or permits something. */
  | { kind: 'given' };

/** Null if the comment is no marker. */
export function parseMarker(comment: string): Marker | null {
  const inside = /^<!--(.*)-->$/s.exec(comment.trim())?.[1]?.trim() ?? '';
  if (inside === 'refused' || inside === 'reviewed' || inside === 'given') return { kind: inside };
  const rules = /^rules?\s*:([\w\s,-]+)$/i.exec(inside)?.[1]?.match(/[\w-]+/g);
  return rules ? { kind: 'rules', rules: [...rules] } : null;
}

export const markedRules = (marker: Marker | null): string[] => (marker?.kind === 'rules' ? marker.rules : []);

export interface Comment {
  /** With its delimiters. */
  text: string;
  line: number;
}

export const commentsIn = (nodes: readonly Nodes[]): Comment[] =>
  nodes
    .flatMap((node) => descendants(node))
    .flatMap((node) => {
      if (node.type !== 'html') return [];
      let line = firstLine(node);
      let counted = 0;
      return matchComments(node.value).map(({ 0: text, index }) => {
        line += node.value.slice(counted, index).split('\n').length - 1;
        counted = index;
        return { text, line };
      });
    });

/** The rules that the markers name, each once. */
export const rulesIn = (nodes: readonly Nodes[]): string[] => [
  ...new Set(commentsIn(nodes).flatMap(({ text }) => markedRules(parseMarker(text)))),
];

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
    return [{ node, parent, marker: comment ? parseMarker(comment.value) : null }];
  });
}
