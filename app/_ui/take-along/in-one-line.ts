import { visibleText } from '../../../content/words/visible-text.ts';

/** Visible characters only, and no line break among them. */
export const inOneLine = (text: string): string => visibleText(text).replace(/\s+/g, ' ').trim();
