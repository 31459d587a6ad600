/** Splits a draft's prose into the texts that an editor shows and the conflict dialog compares. Pure. */
import { choices } from '#content/katas/outage-postmortem/choices.ts';
import { claimWords } from '#content/katas/outage-postmortem/claims.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { analysisOf, proseOf } from '../analysis/analysis-draft.ts';

export interface ProseShape {
  /** A label for each text. */
  names: readonly string[];
  /** Returns one text per name, even for malformed prose. */
  read(prose: Prose | null): readonly string[];
  /** The inverse of `read`. */
  write(texts: readonly string[]): Prose;
  /** Whether a field is a mark or a claim, so that its two versions can't be combined. Omitted if the shape has none. */
  isMark?(index: number): boolean;
}

const quotationAt = questions.length;

/** Six answers, the quotation and six claims. */
export const analysisShape = (incident: string): ProseShape => ({
  names: [
    ...questions.map(({ question }) => question),
    'Quotation',
    ...questions.map((_, index) => `Claim ${index + 1}`),
  ],
  read(prose) {
    const { answers, quotation, claims } = analysisOf(prose, incident);
    return [...answers, quotation, ...questions.map((question) => claimWords(question, claims))];
  },
  write(texts) {
    const answers = texts.slice(0, quotationAt) as Analysis['answers'];
    const names = texts.slice(quotationAt + 1).flatMap((text) => text.split('\n'));
    const chosen = Object.values(choices).flatMap((list) => list.filter(({ name }) => names.includes(name)));
    return proseOf({ incident, answers, quotation: texts[quotationAt] ?? '', claims: chosen.map(({ id }) => id) });
  },
  isMark: (index) => index > quotationAt,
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
