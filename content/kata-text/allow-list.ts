/** The HTML that a kata's text may become, whether its author wrote Markdown or tags. Pure. */
import type { Schema } from 'hast-util-sanitize';

const words = (text: string): string[] => text.trim().split(/\s+/);

export const allowedTags = words(`
  p div h1 h2 h3 h4 h5 h6 blockquote pre hr br details summary figure figcaption
  ul ol li dl dt dd table caption thead tbody tfoot tr th td
  a img span b strong i em u s del ins mark small sub sup code kbd samp var abbr cite dfn q bdi wbr ruby rt rp`);

/** Older or structural tags, which become an allowed one without losing anything that a reader needs. */
export const tagAliases: ReadonlyMap<string, string> = new Map([
  ['tt', 'code'],
  ['strike', 's'],
  ['picture', 'span'],
  ...words('center section article aside header footer main nav').map((tag) => [tag, 'div'] as const),
]);

/** Their content is not prose, so it goes with them. */
export const strippedTags = words(
  'script style template iframe object embed svg math canvas video audio select textarea title',
);

/** An author's ids get this, so that none can take the place of one of the page's. */
export const idPrefix = 'user-content-';

/** No class of the site's and no style, so that nothing can look like the site's own, or leave its box. */
export const allowList: Schema = {
  tagNames: allowedTags,
  strip: strippedTags,
  attributes: {
    '*': ['id', 'title', 'lang', ['dir', 'ltr', 'rtl', 'auto'], ['align', 'left', 'center', 'right']],
    a: ['href', 'name'],
    code: [['className', /^language-./]],
    details: ['open'],
    img: ['src', 'alt', 'width', 'height'],
    li: ['value'],
    ol: ['start', 'reversed', 'type'],
    p: [['className', 'as-typed']],
    td: ['colSpan', 'rowSpan'],
    th: ['colSpan', 'rowSpan'],
  },
  ancestors: Object.fromEntries(words('caption thead tbody tfoot tr th td').map((tag) => [tag, ['table']])),
  clobber: ['id', 'name'],
  clobberPrefix: idPrefix,
  // `linkTarget` decides on addresses, because the check must also name those that it refuses.
  protocols: {},
  required: {},
};
