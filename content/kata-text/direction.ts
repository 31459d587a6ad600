/** Gives each block of a text the direction in which it is read. Pure. */
import type { Element, Nodes, Root } from 'hast';
import { hasRightToLeft } from '#contract/text/direction.ts';

const blocks = /^(?:p|div|h\d|blockquote|ul|ol|dl|table|caption|details|summary|figure|figcaption)$/;

const prose = (node: Nodes): string => {
  if (node.type === 'text') return node.value;
  const isCode = node.type === 'element' && (node.tagName === 'code' || node.tagName === 'pre');
  return 'children' in node && !isCode ? node.children.map(prose).join('') : '';
};

/**
 * A browser would go by the first letter, but a Hebrew sentence often begins with a name in Latin letters. So either the
 * first word or half of the words decide for right to left. Undefined without words.
 */
function directionIn(block: Element): 'ltr' | 'rtl' | undefined {
  const words = prose(block).match(/[\p{L}\p{M}\u200f\u202b\u2067]+/gu) ?? [];
  if (words.length === 0) return undefined;
  const turned = words.filter(hasRightToLeft);
  return turned[0] === words[0] || 2 * turned.length >= words.length ? 'rtl' : 'ltr';
}

/** Marks only the blocks that differ from their surroundings, and leaves an author's own `dir` in charge. */
export function setDirections(root: Root, isRightToLeft: boolean): void {
  if (isRightToLeft) for (const node of root.children) if (node.type === 'element') node.properties.dir ??= 'rtl';
  if (hasRightToLeft(prose(root))) setWithin(root, 'ltr');
}

function setWithin(parent: Root | Element, around: string): void {
  for (const node of parent.children) {
    if (node.type !== 'element' || node.properties.dir !== undefined) continue;
    const direction = (blocks.test(node.tagName) && directionIn(node)) || around;
    if (direction !== around) node.properties.dir = direction;
    setWithin(node, direction);
  }
}
