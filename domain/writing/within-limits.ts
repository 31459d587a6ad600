/** Fits a draft's prose to its limits at the deadline, so that one long field cannot void the rest. */
import { fieldLimits } from '#content/katas/outage-postmortem/structure.ts';
import { argumentLimit } from '#content/prose/argument.ts';
import { cutToLimit } from '#content/prose/cut-to-limit.ts';
import type { Prose } from '#contract/attempt/draft.ts';

const limits = { answers: fieldLimits.answer, quotation: fieldLimits.quotation, argument: argumentLimit };

export function withinLimits(prose: Prose): Prose {
  const fitted = { ...prose };
  for (const [field, limit] of Object.entries(limits)) {
    const value = prose[field];
    if (typeof value === 'string') fitted[field] = cutToLimit(value, limit);
    else if (value) fitted[field] = value.map((text) => cutToLimit(text, limit));
  }
  return fitted;
}
