import { visibleText } from '#content/words/visible-text.ts';

/** Makes a text safe to show, and puts it on one line. */
export const inOneLine = (text: string): string => visibleText(text).replace(/\s+/g, ' ').trim();
