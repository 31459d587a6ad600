/**
 * A page's title. Narrow tabs cut off the end, so the most specific part comes first. Check access before naming a
 * subject, because Next computes the title even for a page that is not found.
 */
import { visibleText } from '#content/words/visible-text.ts';
import { setApart } from '#contract/text/direction.ts';

/** Joins the parts that exist. They may hold names that people chose. */
export const titled = (...parts: readonly (string | null | undefined)[]): { title: string } => ({
  title: parts.flatMap((part) => (part ? setApart(visibleText(part)) : [])).join(' · '),
});

/** For a subject that does not exist or that the reader may not see. The title must not tell the two apart. */
export const notFoundTitle = titled('Page not found');
