import { isolated } from '#content/words/visible-text.ts';
import { withAnd } from '#contract/text/lists.ts';

/** "A, B and C". Each name is isolated, so that right-to-left text in one cannot reorder the words around it. */
export const listedNames = (names: readonly string[]): string => withAnd(names.map(isolated));
