/** Puts the targets of a verdict's links into a prompt. */
import type { Emphasis, Root, RootContent } from 'mdast';
import { rulesOf } from '#content/kata-files/markers.ts';
import { blocksIn } from '#content/kata-files/prompt-outline.ts';
import { anchorOf } from '#ui/prompt/place.ts';

/** An element has one id and a block may state several rules, so each rule gets an empty span. */
const anchorFor = (rule: string): Emphasis => ({
  type: 'emphasis',
  children: [],
  data: { hName: 'span', hProperties: { id: anchorOf({ kind: 'rule', rule }) } },
});

/** A remark plugin that anchors each of `rules` in the first block that names it. The anchor's parent is the block. */
export const remarkRuleAnchors =
  (rules: readonly string[]) =>
  () =>
  (tree: Root): void => {
    const waiting = new Set(rules);
    for (const { node, parent, marker } of blocksIn(tree)) {
      const anchors = rulesOf(marker)
        .filter((rule) => waiting.delete(rule))
        .map(anchorFor);
      if (node.type === 'paragraph') node.children.unshift(...anchors);
      else if (anchors.length > 0) {
        // A table cannot hold a span.
        const siblings: RootContent[] = parent.children;
        const wrapper = { type: 'blockquote', data: { hName: 'div' }, children: [...anchors, node] };
        siblings[siblings.indexOf(node)] = wrapper as RootContent;
      }
    }
  };
