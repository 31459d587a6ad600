/** The sections that pages show of each of a folder's texts. Pure. */
import type { TextFile } from '#contract/folder/pictures.ts';
import { hintSections } from './hints.ts';
import type { KataText } from './parse-text.ts';
import { openingSections, promptOutline } from './prompt-outline.ts';
import type { Section } from './sections.ts';
import { writtenSteps } from './steps.ts';

/** A folder with more hints or steps is refused, but perhaps only after this has been asked. */
const sectionsMax = 20;

export function shownSections(file: TextFile, text: KataText): Section[] {
  switch (file) {
    case 'prompt.md': {
      const { short, folds } = promptOutline(text);
      return [...short, ...folds];
    }
    case 'opening.md':
      return openingSections(text);
    case 'hints.md':
      return hintSections(text).slice(0, sectionsMax);
    case 'steps.md':
      return writtenSteps(text)
        .slice(0, sectionsMax)
        .map(({ section }) => section);
  }
}
