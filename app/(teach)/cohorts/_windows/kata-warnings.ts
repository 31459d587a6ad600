/** Why a kata may be no fair test for a learner or a section. Pure. */
import { counted } from '#contract/text/counted.ts';
import type { KataChoice } from '#server/cohorts/other-dates/other-katas.ts';
import { listedNames } from '#ui/text/listed-names.ts';
import type { Holder } from './holders.ts';

const namesMax = 8;

export function kataWarnings({ sitters, for: whom }: Holder, { slug, isReleased, otherExams }: KataChoice): string[] {
  const tried = sitters.filter(({ practised }) => practised.tried.includes(slug));
  const names = tried.slice(0, namesMax).map(({ name }) => name);
  if (tried.length > namesMax) names.push(`${tried.length - namesMax} more`);
  const allPassed = tried.every(({ practised }) => practised.passed.includes(slug));
  const unseen = sitters.filter(({ shares, sat }) => !shares && !sat.includes(slug)).length;
  const who = 'account' in whom ? 'They don’t' : counted(unseen, 'learner doesn’t', 'learners don’t');
  const warnings = [
    tried.length > 0 &&
      `${listedNames(names)} ${tried.length === 1 ? 'has' : 'have'} ${allPassed ? 'passed' : 'practised'} this kata outside the exam. Consider another.`,
    tried.length === 0 && isReleased && 'This kata is released, so those who have sat it can practise it.',
    otherExams.length > 0 && `This is also the kata of ${listedNames(otherExams.map((title) => `“${title}”`))}.`,
    unseen > 0 && `${who} share their work, so you can’t see whether they have practised it.`,
  ];
  return warnings.filter((warning) => warning !== false);
}
