/** A kata's prompt, hints and steps as trees, in one language's words. Pure. */
import type { Description } from '#contract/folder/description.ts';
import { spellCodeSpans, translate, type Vocabulary } from '#contract/language/vocabulary.ts';
import { finePrintOf } from '../families/folder/contracts/index.ts';
import { hintSections } from '../kata-text/hints.ts';
import type { Setting } from '../kata-text/page-html.ts';
import { type KataText, parseOurText } from '../kata-text/parse-text.ts';
import { type Outline, promptOutline } from '../kata-text/prompt-outline.ts';
import type { Section } from '../kata-text/sections.ts';
import { type LessonStep, lessonSteps, writtenSteps } from '../kata-text/steps.ts';
import { visibleTitle } from '../words/visible-text.ts';

export interface Worded extends Setting {
  prompt: Outline;
  hints: readonly Section[];
  steps: readonly LessonStep[];
}

export const plainSetting: Setting = { spelling: {}, pictures: { kata: '', list: {} } };

/** A hand-built kata's Markdown. */
export interface OurFiles {
  prompt: string;
  hints: string;
  steps: string;
  familySteps: string;
}

export const ourSteps = ({ steps, familySteps }: OurFiles, vocabulary: Vocabulary = {}): LessonStep[] =>
  lessonSteps(writtenSteps(parseIn(steps, vocabulary)), writtenSteps(parseIn(familySteps, vocabulary)));

const parseIn = (markdown: string, vocabulary: Vocabulary): KataText => parseOurText(translate(markdown, vocabulary));

/** A hand-built kata's vocabulary was written for its texts, so it may reword whole phrases. */
export const wordOurTexts = (files: OurFiles, vocabulary: Vocabulary): Worded => ({
  ...plainSetting,
  prompt: promptOutline(parseIn(files.prompt, vocabulary)),
  hints: hintSections(parseIn(files.hints, vocabulary)),
  steps: ourSteps(files, vocabulary),
});

export interface AuthorsTexts {
  description: Description;
  prompt: KataText;
  hints: readonly Section[];
  steps: readonly LessonStep[];
}

/** An author's words stay as they are. `phrases` reword our fine print, and `spelling` only code spans. */
export function wordAuthorsTexts(
  { description, prompt, hints, steps }: AuthorsTexts,
  spelling: Vocabulary,
  phrases: Vocabulary,
): Worded {
  const written = promptOutline(prompt);
  const finePrint = promptOutline(parseIn(finePrintOf(description), phrases));
  const spelt = (title: string): string => spellCodeSpans(visibleTitle(title), spelling);
  return {
    ...plainSetting,
    spelling,
    prompt: {
      title: spelt(written.title || description.title),
      short: written.short,
      folds: [...written.folds, ...finePrint.folds],
    },
    hints,
    steps: steps.map((step) => ({ ...step, title: spelt(step.title) })),
  };
}
