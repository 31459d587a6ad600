/** Distinctions go beyond the standard, under the same rule: only whole passes within a time limit count. Pure. */
import { type Language, languageTraits } from '#contract/language/languages.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { kataFamily, variantsOf } from '../kata-definition/variants.ts';
import { analysesOf, attemptsOf, passesThatCount } from './evidence.ts';
import type { Distinction } from './standing.ts';
import type { WorkItem, SubmissionItem } from './work.ts';

/** Fluent comes first, if it is on offer, then each open kata's own distinctions. */
export function distinctionsOf(work: readonly WorkItem[], katas: readonly Kata[]): Distinction[] {
  const open = katas.filter(({ status }) => status === 'open');
  return [...(canBeFluent(katas) ? [fluency(work, katas)] : []), ...open.flatMap((kata) => bonusesOf(work, kata))];
}

const bonusesOf = (work: readonly WorkItem[], { slug, distinctions = [] }: Kata): Distinction[] =>
  distinctions.map(({ id, rule, title, text }) => {
    const submission = inTime(work, slug).find(({ bonus }) => bonus.includes(rule));
    return { id, title, text, state: submission ? { kind: 'earned', submission } : { kind: 'open' } };
  });

/** Every pass that counts, not just each attempt's first: a later pass in the same attempt may earn the bonus. */
const inTime = (work: readonly WorkItem[], kata: string): SubmissionItem[] =>
  work
    .filter((item): item is SubmissionItem => item.kind === 'submission' && item.kata === kata)
    .filter((item) => attemptsOf([item], kata)[0]?.counting.kind === 'counts' && item.part === null)
    .toSorted((a, b) => a.at.getTime() - b.at.getTime());

/** The families of languages in which the kata has a pass that counts. */
const familiesPassed = (work: readonly WorkItem[], kata: string): Set<string> =>
  new Set(inTime(work, kata).map(({ language }) => languageTraits[language].family));

/** What one more pass could differ in. At least one of the two is on offer. */
export interface SecondWay {
  language: Language | null;
  /** The open ones. */
  variants: readonly Kata[];
}

/** How one more pass brings Fluent closer. Null unless the kata is required, and passed in exactly one way. */
export function secondWayFor(work: readonly WorkItem[], kata: Kata, katas: readonly Kata[]): SecondWay | null {
  if (!kata.required || waysPassed(work, kata, katas) !== 1) return null;
  const passed = familiesPassed(work, kata.slug);
  const language = kata.languages.find((one) => !passed.has(languageTraits[one].family)) ?? null;
  const variants = variantsOf(kata, katas).filter(({ status }) => status === 'open');
  return language === null && variants.length === 0 ? null : { language, variants };
}

/** Counts the kata's languages and its variants that have a pass. Variants count only once the kata itself has one. */
function waysPassed(work: readonly WorkItem[], kata: Kata, katas: readonly Kata[]): number {
  const languages = familiesPassed(work, kata.slug).size;
  return languages && languages + variantsOf(kata, katas).filter(({ slug }) => inTime(work, slug).length > 0).length;
}

/** Fluency is offered only if every required coding kata has a second language or service to earn it in. */
const canBeFluent = (katas: readonly Kata[]): boolean =>
  katas.every(
    (kata) =>
      !kata.required ||
      new Set(kata.languages.map((language) => languageTraits[language].family)).size !== 1 ||
      variantsOf(kata, katas).some(({ status }) => status === 'open'),
  );

/**
 * Needs two attempts that count in each required kata's family, one of them of the kata itself. For code, two passes
 * must differ in language or in service. TypeScript and JavaScript count as one.
 */
function fluency(work: readonly WorkItem[], katas: readonly Kata[]): Distinction {
  const timesOf = ({ slug, languages }: Kata): number =>
    languages.length > 0
      ? passesThatCount(work, slug).length
      : analysesOf(work, slug).filter(({ counting }) => counting.kind === 'counts').length;
  const isRepeated = (kata: Kata): boolean =>
    timesOf(kata) > 0 && kataFamily(kata, katas).reduce((sum, one) => sum + timesOf(one), 0) >= 2;
  const required = katas.filter((kata) => kata.required);
  const code = required.filter(({ languages }) => languages.length > 0);
  const twice = required.filter(isRepeated).length;
  const inTwoWays = code.filter((kata) => waysPassed(work, kata, katas) >= 2).length;
  return {
    id: 'fluent',
    title: 'Fluent',
    text: `${twice} of ${required.length} katas passed twice, ${inTwoWays} of ${code.length} in two languages or with a variant. TypeScript and JavaScript count as one.`,
    state:
      twice === required.length && inTwoWays === code.length ? { kind: 'earned', submission: null } : { kind: 'open' },
  };
}
