/** Renders a prompt's sections and folds, with the targets of a verdict's links. */
import type { Element, Root } from 'hast';
import type { Nodes } from 'mdast';
import { elementsIn } from '#content/kata-text/allowed-html.ts';
import { blocksIn, markedRules } from '#content/kata-text/markers.ts';
import { pageHtml } from '#content/kata-text/page-html.ts';
import { bodyPiece, headingPiece } from '#content/kata-text/pieces.ts';
import { foldTitle, type Outline } from '#content/kata-text/prompt-outline.ts';
import type { Section } from '#content/kata-text/sections.ts';
import { spellCodeSpans } from '#contract/language/vocabulary.ts';
import { anchorOf } from '../prompt/place.ts';
import type { PromptParts } from '../prompt/prompt-view.tsx';
import { oncePerSetting } from './markdown.tsx';
import { toElements } from './to-elements.tsx';

export const promptParts = oncePerSetting(({ title, short, folds }: Outline, setting): PromptParts => {
  const sections = [...short, ...folds];
  const { roots } = pageHtml(
    sections.flatMap((section) => [headingPiece(section), bodyPiece(section)]),
    setting,
  );
  const parts = sections.map((section, index) => ({
    section,
    heading: roots[2 * index]!,
    body: roots[2 * index + 1]!,
  }));
  const shortParts = parts.slice(0, short.length);
  const foldParts = parts.slice(short.length);
  const anchored = new Set<string>();
  // The folds take their anchors first, because the fine print states a rule more exactly.
  for (const { section, body } of [...foldParts, ...shortParts]) anchorRules(section, body, anchored);

  return {
    title,
    short: shortParts.map(({ section, heading, body }) => {
      const [element] = elementsIn(heading);
      return {
        title: element && toElements({ type: 'root', children: element.children }, section),
        isRightToLeft: element?.properties.dir === 'rtl',
        body: toElements(body, section),
      };
    }),
    folds: foldParts.map(({ section, heading, body }) => {
      const { title, inside } = foldTitle(section);
      const linkTargets = elementsIn(heading).flatMap(({ properties: { id } }) => (id ? anchor(String(id)) : []));
      elementsIn(body)[0]?.children.unshift(...linkTargets);
      const spelt = (text: string): string => spellCodeSpans(text, setting.spelling);
      return { title: spelt(title), inside: spelt(inside), body: toElements(body, section) };
    }),
  };
});

/** An element has one id and a block may state several rules, so each rule gets an empty span. */
const anchor = (id: string): Element => ({ type: 'element', tagName: 'span', properties: { id }, children: [] });

/** Anchors each rule that is not yet `anchored` in the first block that names it. The anchor's parent is the block. */
function anchorRules({ nodes }: Section, body: Root, anchored: Set<string>): void {
  const elements = elementsIn(body);
  const madeFrom = ({ position }: Nodes, tagName: string): Element | undefined =>
    elements.find((one) => one.tagName === tagName && one.position?.start.offset === position?.start.offset);
  for (const { node, parent, marker } of blocksIn({ type: 'root', children: nodes })) {
    const rules = [...new Set(markedRules(marker))].filter((rule) => !anchored.has(rule));
    if (rules.length === 0) continue;
    // A tight list has no paragraphs.
    const block = node.type === 'table' ? madeFrom(node, 'table') : (madeFrom(node, 'p') ?? madeFrom(parent, 'li'));
    if (!block) continue;
    for (const rule of rules) anchored.add(rule);
    // A table cannot hold a span.
    if (node.type === 'table') Object.assign(block, { tagName: 'div', properties: {}, children: [{ ...block }] });
    block.children.unshift(...rules.map((rule) => anchor(anchorOf({ kind: 'rule', rule }))));
  }
}
