/** Text for a terminal: our colours, and nothing that a learner's program could use to drive it. */
import { styleText } from 'node:util';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { printableLine } from '#contract/text/sanitise.ts';

export type Paint = (style: 'bold' | 'dim' | 'green' | 'red' | 'yellow', text: string) => string;

export const painter =
  (colours: boolean): Paint =>
  (style, text) =>
    colours ? styleText(style, text, { validateStream: false }) : text;

/** What a learner wrote, as one harmless line. */
export const shown = (text: string): string => printableLine(text);

/** A title that a kata's author may have written. Most terminals would draw its marks of direction as boxes. */
export const shownTitle = (title: string): string => printableLine(withoutTypesetting(title));
