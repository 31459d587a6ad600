/** Distinctions go beyond the standard, under the same rule: only whole passes within a time limit count. Pure. */
import { type Language, languageRecords } from '../../contract/languages.ts';
import { analysesOf, attemptsOf, isWhole } from './evidence.ts';
import type { Kata } from '../kata.ts';
import type { StandingRecord, SubmissionRecord } from './standing-record.ts';
import type { Distinction } from './standing.ts';

/** Fluent comes first, if it is on offer, then each open kata's own distinctions. */
export function distinctionsOf(records: readonly StandingRecord[], katas: readonly Kata[]): Distinction[] {
  const required = katas.filter((kata) => kata.required);
  const open = katas.filter(({ status }) => status === 'open');
  return [
    ...(canBeFluent(required) ? [fluency(records, required)] : []),
    ...open.flatMap((kata) => bonusesOf(records, kata)),
  ];
}

const bonusesOf = (records: readonly StandingRecord[], { slug, distinctions = [] }: Kata): Distinction[] =>
  distinctions.map(({ id, invariant, title, text }) => {
    const submission = inTime(records, slug).find(({ bonus }) => bonus.includes(invariant));
    return { id, title, text, state: submission ? { kind: 'earned', submission } : { kind: 'open' } };
  });

/** Every pass that counts, not just each attempt's first: a later pass in the same attempt may earn the bonus. */
const inTime = (records: readonly StandingRecord[], kata: string): SubmissionRecord[] =>
  records
    .filter((record): record is SubmissionRecord => record.kind === 'submission' && record.kata === kata)
    .filter((record) => attemptsOf([record], kata)[0]?.counting.kind === 'counts' && record.part === null)
    .toSorted((a, b) => a.at.getTime() - b.at.getTime());

/** The families of languages in which the kata has a pass that counts. */
const familiesPassed = (records: readonly StandingRecord[], kata: string): Set<string> =>
  new Set(inTime(records, kata).map(({ language }) => languageRecords[language].family));

/** The language in which one more pass brings Fluent closer. Null unless the kata is passed in exactly one family. */
export function otherLanguageFor(records: readonly StandingRecord[], { slug, languages }: Kata): Language | null {
  const passed = familiesPassed(records, slug);
  if (passed.size !== 1) return null;
  return languages.find((language) => !passed.has(languageRecords[language].family)) ?? null;
}

/** Fluency is offered only if every coding kata has a second language to earn it in. */
const canBeFluent = (katas: readonly Kata[]): boolean =>
  katas.every(({ languages }) => new Set(languages.map((language) => languageRecords[language].family)).size !== 1);

/**
 * Needs every required kata twice, and each coding kata in two languages. TypeScript and JavaScript count as one. Two
 * coordination services or stores will also qualify, once katas offer them.
 */
function fluency(records: readonly StandingRecord[], katas: readonly Kata[]): Distinction {
  const timesOf = ({ slug, languages }: Kata): number =>
    (languages.length > 0 ? attemptsOf(records, slug) : analysesOf(records, slug)).filter(
      (one) => one.counting.kind === 'counts' && isWhole(one),
    ).length;
  const code = katas.filter(({ languages }) => languages.length > 0);
  const twice = katas.filter((kata) => timesOf(kata) >= 2).length;
  const inTwoLanguages = code.filter(({ slug }) => familiesPassed(records, slug).size >= 2).length;
  return {
    id: 'fluent',
    title: 'Fluent',
    text: `${twice} of ${katas.length} katas passed twice, ${inTwoLanguages} of ${code.length} in two languages. TypeScript and JavaScript count as one.`,
    state:
      twice === katas.length && inTwoLanguages === code.length
        ? { kind: 'earned', submission: null }
        : { kind: 'open' },
  };
}
