/** Splits a draft's prose into the texts that an editor shows and the conflict dialog compares. Pure. */
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { analysisOf, emptyAnalysis, proseOf, withAnswers } from '../analysis/analysis-draft.ts';

export interface ProseShape {
  /** A label for each text. */
  names: readonly string[];
  /** Returns one text per name, even for malformed prose. */
  read(prose: Prose | null): readonly string[];
  /** The inverse of `read`. */
  write(texts: readonly string[]): Prose;
  /** Whether a field is a mark, so that its two versions can't be combined. Omitted if the shape has no marks. */
  isMark?(index: number): boolean;
}

/** Six answers and the quotation. */
export const analysisShape = (incident: string): ProseShape => ({
  names: [...questions.map(({ question }) => question), 'Quotation'],
  read(prose) {
    const { answers, quotation } = analysisOf(prose, incident);
    return [...answers, quotation];
  },
  write(texts) {
    const answers = texts.slice(0, 6) as Analysis['answers'];
    return proseOf(withAnswers({ ...emptyAnalysis(incident), answers, quotation: texts[6] ?? '' }));
  },
});

/** A single text, stored in the field for its kind. */
export const textShape = (field: 'argument' | 'sentence', name: string): ProseShape => ({
  names: [name],
  read(prose) {
    const text = prose?.[field];
    return [typeof text === 'string' ? text : ''];
  },
  write: ([text = '']) => ({ [field]: text }),
});
