/**
 * Makes the HTML that a page shows for the sections of one text, with their links, pictures and formulas. The check
 * reads its notes, so what it names is exactly what the page leaves out. Pure.
 */
import GithubSlugger from 'github-slugger';
import type { Element, ElementContent, Root } from 'hast';
import { type Picture, pictureAddress, type PictureList } from '#contract/folder/pictures.ts';
import { spellCode, type Vocabulary } from '#contract/language/vocabulary.ts';
import { visibleProse, visibleText } from '../words/visible-text.ts';
import { findTarget, type Target } from './addresses.ts';
import { idPrefix } from './allow-list.ts';
import { allowedHtml, elementsIn, formulaClasses, htmlText } from './allowed-html.ts';
import { setDirections } from './direction.ts';
import type { Piece } from './pieces.ts';
import { excerpt, firstLine, linesBefore, type TextNote } from './tree.ts';
import { typesetter } from './typeset.ts';

declare module 'hast' {
  interface ElementData {
    /** Set on a formula: KaTeX's HTML, which replaces its children. */
    typeset?: string;
  }
}

/** What a page needs besides a section in order to show it. */
export interface Setting {
  /** For code spans. Empty if the text is already in the reader's language. */
  spelling: Vocabulary;
  /** `kata` is the slug in their addresses. */
  pictures: { kata: string; list: PictureList };
}

interface Finishing extends Setting {
  /** Without their prefix. */
  ids: ReadonlySet<string>;
  typeset: ReturnType<typeof typesetter>;
  note(node: Pick<ElementContent, 'position'>, sentence: string, linesDown?: number): void;
}

/** One root per piece. A link to a heading may lead into any of them. */
export function pageHtml(pieces: readonly Piece[], setting: Setting): { roots: Root[]; notes: TextNote[] } {
  const allowed = pieces.map(allowedHtml);
  const roots = allowed.map(({ root }) => root);
  const notes = allowed.flatMap((one) => one.notes);
  const finishing: Finishing = {
    ...setting,
    ids: linkableIds(roots.flatMap((root) => elementsIn(root))),
    typeset: typesetter(),
    note: (node, sentence, linesDown = 0) => notes.push({ line: firstLine(node) + linesDown, sentence }),
  };
  for (const [index, root] of roots.entries()) {
    const { text, isRightToLeft } = pieces[index]!.section;
    const isOurs = text.file === null;
    if (!isOurs) setDirections(root, isRightToLeft);
    finishWithin(root, { ...finishing, isOurs });
  }
  return { roots, notes };
}

/** Gives each heading that a link names the id that GitHub would give it. */
function linkableIds(elements: readonly Element[]): Set<string> {
  const fragments = elements.map(({ properties }) => findTarget(String(properties.href ?? ''), 'link'));
  const linked = new Set(fragments.flatMap((target) => (target.kind === 'fragment' ? target.id.toLowerCase() : [])));
  const slugger = new GithubSlugger();
  const ids = new Set<string>();
  for (const node of elements) {
    const { properties } = node;
    const slug = /^h\d$/.test(node.tagName) && slugger.slug(htmlText(node).trim());
    const own = properties.id ?? properties.name;
    delete properties.name;
    if (slug && linked.has(slug)) {
      node.children.unshift({ type: 'element', tagName: 'span', properties: { id: idPrefix + slug }, children: [] });
      ids.add(slug);
    }
    if (typeof own !== 'string') continue;
    properties.id = own;
    ids.add(own.slice(idPrefix.length));
  }
  return ids;
}

type Within = Finishing & { isOurs: boolean; code?: 'span' | 'block'; isInLink?: boolean };

function finishWithin(parent: Root | Element, within: Within): void {
  parent.children = (parent.children as ElementContent[]).map((node): ElementContent => {
    if (node.type === 'text') return { ...node, value: shownText(node, within) };
    if (node.type !== 'element') return node;
    const formula = findFormula(node);
    if (formula && !within.isOurs) return typesetFormula(node, formula, within);
    const code = node.tagName === 'pre' ? 'block' : (within.code ?? (node.tagName === 'code' ? 'span' : undefined));
    finishWithin(node, { ...within, ...(code && { code }), isInLink: within.isInLink || node.tagName === 'a' });
    for (const name of ['title', 'alt'])
      if (typeof node.properties[name] === 'string') node.properties[name] = visibleProse(node.properties[name]);
    if (node.tagName === 'a') return linked(node, within);
    return node.tagName === 'img' ? pictured(node, within) : node;
  });
}

/** Code gets the strict filter, because an invisible character changes what it means. */
function shownText(node: ElementContent & { value: string }, { isOurs, code, spelling, note }: Within): string {
  const shown = isOurs ? node.value : (code ? visibleText : visibleProse)(node.value);
  if (shown !== node.value) {
    const at = [...Array(shown.length).keys()].find((index) => shown[index] !== node.value[index]) ?? shown.length;
    const point = node.value.codePointAt(at)!.toString(16).toUpperCase().padStart(4, '0');
    const sentence = `the character U+${point} could hide or reorder text, so it is not shown as written. Remove it.`;
    note(node, sentence, linesBefore(node.value, at));
  }
  return code === 'span' ? spellCode(shown, spelling) : shown;
}

const classesIn = ({ properties }: Element): unknown[] => [properties.className].flat();

/** The code that holds it. A fenced one has a `pre` around that. */
function findFormula(node: Element): Element | undefined {
  const code = node.tagName === 'pre' && node.children.length === 1 ? node.children[0]! : node;
  const isFormula = (one: Element) => Object.values(formulaClasses).some((name) => classesIn(one).includes(name));
  return code.type === 'element' && isFormula(code) ? code : undefined;
}

function typesetFormula(node: Element, code: Element, { typeset, note }: Within): Element {
  const tex = visibleText(htmlText(code));
  const result = typeset(tex, classesIn(code).includes(formulaClasses.display));
  const tagName = node === code ? 'span' : 'div';
  if (result.kind === 'html')
    return { type: 'element', tagName, properties: {}, children: [], data: { typeset: result.html } };
  note(node, `the formula ${excerpt(tex)} appears as typed, because ${result.reason}`);
  code.properties = {};
  code.children = [{ type: 'text', value: tex }];
  return node;
}

/** Notes why, if there is none. */
function findPicture(node: Element, path: string, { pictures: { kata, list }, note }: Within) {
  const entry = Object.hasOwn(list, path) ? list[path]! : undefined;
  if (entry?.kind === 'picture') return { ...entry, address: pictureAddress(kata, path, entry) };
  note(node, `the picture ${excerpt(path)} is not shown, because ${entry?.reason ?? 'the folder has no such file.'}`);
  return undefined;
}

/** A new tab keeps the attempt open, and the title shows where the link really leads. */
const leadingAway = (address: string) => ({
  href: address,
  title: address,
  target: '_blank',
  rel: ['noopener', 'noreferrer', 'nofollow'],
});

/** The page's own places, which a verdict also links to. */
const place = /^(?:step|rule-[\w-]+|hint-\d+)$/;
const sitePage = /^\/(?:concepts|katas|help|spotting)(?:[/?#]|$)/;

function linked(node: Element, within: Within): Element {
  const { href, ...others } = node.properties;
  if (typeof href !== 'string') return { ...node, tagName: 'span' };
  const properties = linkProperties(node, findTarget(href, 'link'), within);
  return { ...node, tagName: properties ? 'a' : 'span', properties: { ...others, ...properties } };
}

function linkProperties(node: Element, target: Target, within: Within): Element['properties'] | undefined {
  const leadsNowhere = (why: string): undefined =>
    void within.note(node, `the link to ${excerpt(String(node.properties.href)) || 'nothing'} leads nowhere${why}`);
  switch (target.kind) {
    case 'web':
    case 'mail':
      return leadingAway(target.address);
    case 'site':
      if (!sitePage.test(target.address)) leadsNowhere(', unless this site has such a page. Give its full address.');
      return { href: target.address };
    case 'fragment': {
      if (place.test(target.id)) return { href: `#${target.id}` };
      const id = [target.id, target.id.toLowerCase()].find((one) => within.ids.has(one));
      return id ? { href: `#${idPrefix}${id}` } : leadsNowhere(', because the page shows no such heading.');
    }
    case 'picture': {
      const picture = findPicture(node, target.path, within);
      return picture && { href: picture.address, target: '_blank' };
    }
    case 'file':
      return leadsNowhere(', because learners get no files but pictures. Put it on the web, and link to it there.');
    case 'nothing':
      return leadsNowhere('. Begin its address with https://.');
  }
}

function pictured(node: Element, within: Within): Element {
  const { src = '', alt = '', width, height, ...others } = node.properties;
  const target = findTarget(String(src), 'picture');
  const picture = target.kind === 'picture' ? findPicture(node, target.path, within) : undefined;
  if (picture) {
    const size = askedSize(picture, String(width), String(height));
    return { ...node, properties: { ...others, src: picture.address, alt, ...size, loading: 'lazy' } };
  }
  // A picture from another host would tell that host who is reading.
  if (target.kind !== 'picture')
    within.note(node, `the picture ${excerpt(String(src))} is not shown. Copy it into the folder, and name that file.`);
  const link = target.kind === 'web' && !within.isInLink && leadingAway(target.address);
  const children = [{ type: 'text' as const, value: String(alt) || (link ? excerpt(link.href) : '') }];
  return { ...node, tagName: link ? 'a' : 'span', properties: link || {}, children };
}

const pixelsMax = 2_000;

/** With both numbers, a browser keeps the picture's place free while it loads. */
function askedSize({ width, height }: Picture, askedWidth: string, askedHeight: string): Element['properties'] {
  const percent = /^(\d{1,3})%$/.exec(askedWidth)?.[1];
  if (percent) return { width, height, style: `width: ${Math.min(100, Number(percent))}%` };
  const pixels = (asked: string): number => Math.min(pixelsMax, Number(/^(\d+)(?:px)?$/.exec(asked)?.[1] ?? 0));
  const scale = pixels(askedWidth) / width || pixels(askedHeight) / height || 1;
  return { width: Math.round(width * scale), height: Math.round(height * scale) };
}
