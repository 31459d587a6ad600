/** Describes the size of a text that this browser kept. Pure. */
import { countWords } from '#content/prose/prose.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { counted } from '#contract/text/counted.ts';
import type { DraftContent } from '#ui/draft/draft-sync.ts';
import { compareLines } from '#ui/text/line-difference.ts';

type Text = Omit<DraftContent, 'language'>;

/** "42 lines of code, 51 words". Omits an empty part. */
export function extentOf({ source, prose }: Text): string {
  const lines = source.trim() === '' ? 0 : source.trimEnd().split(/\r?\n/).length;
  const words = countWords(writtenIn(prose).join('\n'));
  return [lines > 0 ? `${counted(lines, 'line')} of code` : '', words > 0 ? counted(words, 'word') : '']
    .filter((part) => part !== '')
    .join(', ');
}

/** "3 lines differ from the server’s copy", or "no copy on the server". */
export function differenceOf(text: Text, last: Text | null): string {
  if (last === null || (last.source === '' && writtenIn(last.prose).length === 0)) return 'no copy on the server';
  const { edited } = compareLines(allOf(last), allOf(text));
  return `${counted(edited, 'line')} ${edited === 1 ? 'differs' : 'differ'} from the server’s copy`;
}

/** The learner did not write these fields: they name the subject, and what was chosen or cited. */
const unwritten = new Set(['incident', 'claims', 'concepts']);

const writtenIn = (prose: Prose | null): string[] =>
  Object.entries(prose ?? {})
    .filter(([field]) => !unwritten.has(field))
    .flatMap(([, value]) => value ?? [])
    .filter((text) => text !== '');

const allOf = ({ source, prose }: Text): string => [source, ...writtenIn(prose)].join('\n');
