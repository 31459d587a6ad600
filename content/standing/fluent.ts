/**
 * Fluent needs two attempts within the time limit in each required kata's family, one of them of the kata itself. For
 * code, two passes must differ in language or in service. TypeScript and JavaScript count as one. Pure.
 */
import { type Language, languageTraits } from '#contract/language/languages.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { kataFamily, onService, variantsOf } from '../kata-definition/variants.ts';
import { analysesOf, attemptsOf, passesThatCount } from './evidence.ts';
import { wayInto } from './next-best-step.ts';
import type { NextBestStep } from './standing.ts';
import type { SubmissionItem, WorkItem } from './work.ts';

type Work = readonly WorkItem[];

/** Every whole pass in time, oldest first. A later pass in one attempt may use another language. */
const passesInTime = (work: Work, kata: string): SubmissionItem[] =>
  work
    .filter((item): item is SubmissionItem => item.kind === 'submission' && item.kata === kata)
    .filter((item) => attemptsOf([item], kata)[0]?.counting.kind === 'counts' && item.part === null)
    .toSorted((a, b) => a.at.getTime() - b.at.getTime());

const distinct = (languages: readonly Language[]): Set<string> =>
  new Set(languages.map((language) => languageTraits[language].family));

const languagesPassed = (work: Work, { slug }: Kata): Set<string> =>
  distinct(passesInTime(work, slug).map(({ language }) => language));

const waysPassed = (work: Work, kata: Kata, katas: readonly Kata[]): number =>
  languagesPassed(work, kata).size +
  variantsOf(kata, katas).filter(({ slug }) => passesInTime(work, slug).length > 0).length;

/** The attempts with a whole pass in time, or the incidents with an accepted analysis in time. */
export const timesInTime = (work: Work, { slug, languages }: Kata): number =>
  languages.length > 0
    ? passesThatCount(work, slug).length
    : analysesOf(work, slug).filter(({ counting }) => counting.kind === 'counts').length;

/** Whether the site has a second language, service or incident for the kata. */
export const offersAnotherWay = (kata: Kata, katas: readonly Kata[]): boolean =>
  distinct(kata.languages).size !== 1 || variantsOf(kata, katas).length > 0;

/** Whether the kata's family has all that Fluent asks of it. */
export const hasAnotherWay = (work: Work, kata: Kata, katas: readonly Kata[]): boolean =>
  timesInTime(work, kata) > 0 &&
  kataFamily(kata, katas).reduce((sum, one) => sum + timesInTime(work, one), 0) >= 2 &&
  (kata.languages.length === 0 || waysPassed(work, kata, katas) >= 2);

const offersFluent = (katas: readonly Kata[]): boolean =>
  katas.every((kata) => !kata.required || offersAnotherWay(kata, katas));

export const isFluent = (work: Work, katas: readonly Kata[]): boolean =>
  offersFluent(katas) && katas.every((kata) => !kata.required || hasAnotherWay(work, kata, katas));

/** The next pass that Fluent needs in one family. */
export interface MissingPass {
  kata: Kata;
  /** One more `incident`, one more timed `attempt` in any language, or a second `way`: a language or a service. */
  needs: 'incident' | 'attempt' | 'way';
  /** Any one of them will do. Each `title` names a pass: “Raft leader election in Python”. */
  ways: readonly NextBestStep[];
}

/** In learning order. `katas` have only the languages on offer. Empty if Fluent is earned, or is not on offer. */
export function missingForFluent(work: Work, katas: readonly Kata[]): MissingPass[] {
  if (!offersFluent(katas)) return [];
  return katas
    .filter((kata) => kata.required && !hasAnotherWay(work, kata, katas))
    .map((kata) => ({ kata, ...waysOn(work, kata, katas) }));
}

function waysOn(work: Work, kata: Kata, katas: readonly Kata[]): Omit<MissingPass, 'kata'> {
  const only = (needs: MissingPass['needs'], needed: string) => ({ needs, ways: [stepInto(kata, needed)] });
  if (kata.languages.length === 0) return only('incident', 'timed analyses of two different incidents');
  if (timesInTime(work, kata) === 0) return only('attempt', 'a timed pass of this kata');
  if (waysPassed(work, kata, katas) >= 2) return only('attempt', 'a pass of this kata in a second timed attempt');
  const passed = languagesPassed(work, kata);
  const unused = kata.languages.filter((language) => !passed.has(languageTraits[language].family));
  const inLanguages = [...Map.groupBy(unused, (language) => languageTraits[language].family).values()];
  const ways = [
    ...inLanguages.map(([language]) => inLanguage(kata, language!)),
    ...variantsOf(kata, katas).map((variant) =>
      stepInto(variant, `a timed pass of the same problem ${onService(variant)}`),
    ),
  ];
  return { needs: 'way', ways };
}

function inLanguage(kata: Kata, language: Language): NextBestStep {
  const step = stepInto(kata, 'a timed pass of this kata in a second language');
  const { name } = languageTraits[language];
  return { ...step, title: `${kata.title} in ${name}`, href: `${step.href}&language=${language}` };
}

/** Timed, because an attempt from memory may cover only a part of the kata. */
const stepInto = (kata: Kata, needed: string): NextBestStep => ({
  kind: 'begin',
  kata: kata.slug,
  title: kata.title,
  text: `To solve it another way, you still need ${needed}.`,
  ...wayInto(kata, 'timed'),
});
