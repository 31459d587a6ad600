/**
 * What each HTML element means for a report's text. parse5 builds the tree, because it reads malformed HTML as a
 * browser does.
 */
import type { DefaultTreeAdapterTypes } from 'parse5';

type Element = DefaultTreeAdapterTypes.Element;
type Node = DefaultTreeAdapterTypes.Node;

const setOf = (names: string): ReadonlySet<string> => new Set(names.split(' '));
const attribute = ({ attrs }: Element, wanted: string): string | undefined =>
  attrs.find(({ name }) => name === wanted)?.value;
const isRoot = ({ tagName }: Element): boolean => tagName === 'html' || tagName === 'body';

const inline = setOf(
  'a abbr acronym b bdi bdo big cite code data del dfn em font i ins kbd mark nobr q s samp small span strike strong sub sup time tt u var wbr',
);
/** Any other element begins a line. */
export const isInline = ({ tagName }: Element): boolean => inline.has(tagName);

const unseen = setOf(
  'title script style noscript noframes iframe object svg canvas audio video select textarea button',
);

/** True if a reader never sees the element as text, even after a click. */
export function isUnseen(element: Element): boolean {
  // Browsers save a shadow DOM as a template.
  if (element.tagName === 'template') return !element.attrs.some(({ name }) => name.startsWith('shadow'));
  if (unseen.has(element.tagName)) return true;
  const hidden = attribute(element, 'hidden');
  if (hidden === undefined || isRoot(element)) return false;
  const opensOnClick =
    hidden.toLowerCase() === 'until-found' || /^(?:tabpanel|region)$/.test(attribute(element, 'role') ?? '');
  // React streams the parts of a page hidden, under such ids, and a script then moves them into place.
  return !opensOnClick && !/^S:[\da-f]+$/.test(attribute(element, 'id') ?? '');
}

/** Such as 1, [12], a, †, [note 3] or 1, 2. */
const mark = /^(?:[^\p{L}]*|\W*(?:\p{L}|[ivx]+|(?:note|fn) ?\d+)\W*)$/iu;

/** Nobody quotes a footnote's mark. A superscript without a link stays, as in 2³² or 21ˢᵗ. */
export function isFootnoteMark(element: Element): boolean {
  const { tagName } = element;
  if (tagName !== 'sup' && tagName !== 'a') return false;
  if (/^doc-(?:noteref|backlink)$/.test(attribute(element, 'role') ?? '')) return true;
  if (attribute(element, 'data-footnote-backref') !== undefined) return true;
  if (!mark.test(textIn(element).trim())) return false;
  if (tagName === 'sup') return within(element).some(({ nodeName }) => nodeName === 'a');
  const raised = within(element).find(({ nodeName }) => nodeName === 'sup');
  return raised !== undefined && textIn(raised).trim() === textIn(element).trim();
}

const frameTags = setOf('a nav header footer aside dialog');
const frameRoles = setOf('navigation banner contentinfo dialog alertdialog menu');

/** True for the parts that a site puts around every page: menus, links and cookie notices. */
export const isFrame = (element: Element): boolean =>
  (frameTags.has(element.tagName) && attribute(element, 'name') === undefined) ||
  frameRoles.has(attribute(element, 'role') ?? '') ||
  (!isRoot(element) && /cookie|consent|onetrust/i.test(`${attribute(element, 'id')} ${attribute(element, 'class')}`));

/** A node's descendants in order, only as deep as a title or a mark goes. */
const within = (node: Node, depth = 6): Node[] =>
  'childNodes' in node && depth > 0
    ? node.childNodes.flatMap((child) =>
        'tagName' in child && isUnseen(child) ? [] : [child, ...within(child, depth - 1)],
      )
    : [];

/** The text of a small element. */
export const textIn = (node: Node): string =>
  within(node)
    .map((inner) => ('value' in inner ? inner.value : ''))
    .join('');
