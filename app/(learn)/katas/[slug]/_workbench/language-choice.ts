/** What the editor says about languages. Pure. */
import { languageTraits, type Language } from '#contract/language/languages.ts';
import type { WorkbenchProps } from './props/workbench-props.ts';

/** A language that is no longer on offer stays in the menu for a learner who has code in it. */
export function languageChoice(
  { kata, terms, work }: Pick<WorkbenchProps, 'kata' | 'terms' | 'work'>,
  chosen: Language,
): { languages: Language[]; warning: string | undefined } {
  const { offered, warnings } = terms;
  return {
    languages: kata.languages.filter((one) => offered.includes(one) || one === chosen || one in work.sources),
    warning: offered.includes(chosen)
      ? warnings[chosen]
      : `${languageTraits[chosen].name} isn’t available on this site right now. Your code is kept, but can’t be judged until it’s back.`,
  };
}
