/** Cuts an opening.md at the comment `<!-- execution -->`. What follows it is about the execution, and no part of the text. Pure. */
import type { RootContent } from 'mdast';
import type { KataText } from './parse-text.ts';

const isMarker = (node: RootContent): boolean =>
  node.type === 'html' && /^\s*<!--\s*execution\s*(?:;|-->)/.test(node.value);

/** `execution` begins with the comment, and is empty without one. */
export function openingParts(opening: KataText): { text: KataText; execution: RootContent[] } {
  const { children } = opening.tree;
  const at = children.findIndex(isMarker);
  if (at < 0) return { text: opening, execution: [] };
  return {
    text: { ...opening, tree: { ...opening.tree, children: children.slice(0, at) } },
    execution: children.slice(at),
  };
}
