/** Tells an author's HTML tags from what only looks like one, such as `Queue<Pending>`, `<SUM n>` or `a<b and c>d`. Pure. */
import { htmlTagNames } from 'html-tag-names';
import type { Html } from 'mdast';
import { withoutComments } from './tree.ts';

export interface Tag {
  node: Html;
  /** Its offset in the node's value, once that has lost its comments. */
  at: number;
  /** In lower case. */
  name: string;
  isEnd: boolean;
  /** Whether its name is all that it has. */
  isBare: boolean;
}

const tagStarts = /<(\/?)([a-z][a-z\d]{0,20})(?![^\s/>])(?:(>)|(\s+(?:[\w:-]{1,40}\s*=|hidden\b)))?/gi;

const knownTags = new Set(htmlTagNames);
/** These are tags even without an end, which may lie below a later heading. */
const alwaysTags = new Set(['br', 'hr', 'wbr', 'div', 'center']);
/** Among other tags, HTML needs no end for these. */
const endless = new Set(['col', 'p', 'li', 'dt', 'dd', 'tr', 'th', 'td']);

/** A start is a tag if it has an end of its own or an attribute, and its name is one of HTML's. */
export function markupIn(nodes: readonly Html[]): Tag[] {
  const candidates = nodes.flatMap((node) =>
    [...withoutComments(node.value).matchAll(tagStarts)]
      .map(({ 1: slash, 2: written, 3: bare, 4: attribute, index: at }) => ({
        node,
        at,
        name: written!.toLowerCase(),
        isEnd: slash === '/',
        isBare: bare !== undefined,
        hasAttribute: attribute !== undefined,
        isLowerCase: written === written!.toLowerCase(),
      }))
      .filter(({ name }) => knownTags.has(name)),
  );
  const open = new Map<string, Tag[]>(htmlTagNames.map((name) => [name, []]));
  const closed = new Set<Tag | undefined>();
  for (const tag of candidates) {
    if (tag.isEnd) closed.add(open.get(tag.name)!.pop());
    else open.get(tag.name)!.push(tag);
  }
  return candidates.filter((tag, index) => {
    if (tag.isEnd || tag.hasAttribute || closed.has(tag) || alwaysTags.has(tag.name)) return true;
    if (tag.name === 'details') return candidates[index + 1]?.name === 'summary';
    // In a sentence, <p> is a process.
    if (tag.name === 'p' && tag.node.value === '<p>') return false;
    return endless.has(tag.name) && tag.isLowerCase && closed.size > 0;
  });
}
