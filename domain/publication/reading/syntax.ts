/** Tells how a text file is written. Its content counts for more than its name. */

/** `mime`: a single-file page (MHTML) or an email. */
export type Syntax = 'mime' | 'html' | 'markdown' | 'plain';

/** `source` has `\n` for line ends, and no leading white space. */
export function syntaxOf(source: string, name: string): Syntax {
  if (isMime(source)) return 'mime';
  // Markdown may begin with a comment or a tag. But saving GitHub's view of a .md file gives a whole page under that
  // name.
  const opensWithMarkup = /^<(?:[!?]|[a-z][a-z\d-]*(?::[a-z]+)?(?:\s|\/?>))/i.test(source);
  if (opensWithMarkup && pageTag.test(source.slice(0, 4096))) return 'html';
  if (/\.(?:md|markdown|mdown|mdx)(?:\.txt)?$/i.test(name)) return 'markdown';
  const closingTags = source.match(/<\/(?:p|div|li|td|h[1-6]|a|span|em|strong|body|html)>|<br\b/gi)?.length ?? 0;
  const namedHtml = /\.[sx]?html?$/i.test(name);
  if (closingTags >= (namedHtml ? 1 : 6)) return 'html';
  if (markdownSigns.filter((sign) => sign.test(source)).length >= 2) return 'markdown';
  return opensWithMarkup || pageTag.test(source.slice(0, 4096)) ? 'html' : 'plain';
}

const pageTag = /(?:^|>)[ \t]*<(?:!doctype\s+html|html|head|body)[\s>]/im;

/** A heading, a link, bold text and code. Plain text can have any one of them by chance. */
const markdownSigns = [/^#{1,6} \S/m, /\S\]\((?:https?:|[./#])/, /\*\*[^*\n]+\*\*/, /`[^`\n]+`/];

function isMime(source: string): boolean {
  const [headers = ''] = source.split('\n\n', 1);
  return /^(?:[\w-]+:|From )/.test(headers) && /^(?:MIME-Version:|Content-Type: *(?:multipart|text)\/)/im.test(headers);
}
