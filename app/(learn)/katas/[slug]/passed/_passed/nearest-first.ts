/** Which solutions a reader sees at once. Pure. */
import { languageTraits, type Language } from '#contract/language/languages.ts';

const nearMax = 3;

/** Orders solutions by the reader's language, then its family. Only the first `near` are outside the fold. */
export function nearestFirst<Solution extends { language: Language }>(all: readonly Solution[], own: Language) {
  const isKin = ({ language }: Solution) => languageTraits[language].family === languageTraits[own].family;
  const nearness = (one: Solution) => Number(one.language === own) + Number(isKin(one));
  return {
    solutions: all.toSorted((a, b) => nearness(b) - nearness(a)),
    near: Math.min(nearMax, all.filter(isKin).length || all.length),
  };
}
