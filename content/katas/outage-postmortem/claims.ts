/** Judges the choices with which an analysis begins its answers. Pure, and it holds no key, so pages can share it. */
import { claimVerdicts, type ClaimKey, type ClaimVerdict, type QuestionKey } from '#content/prose/claim-verdicts.ts';
import { withOr } from '#contract/text/lists.ts';
import { choices, type Choice } from './choices.ts';
import { questions, type Question } from './questions.ts';

/** The ids of the choices that an analysis has made, across all questions. */
export type Claims = readonly string[];

/** Ignores choices beyond those that the question asks for, so ticking everything gains nothing. */
export const chosenFor = ({ id, picks }: Question, claims: Claims = []): Choice[] =>
  choices[id].filter((choice) => claims.includes(choice.id)).slice(0, picks);

export const isClaimed = (question: Question, claims?: Claims): boolean =>
  chosenFor(question, claims).length === question.picks;

/** Drops what `chosenFor` ignores. */
export const knownClaims = (claims: Claims): string[] =>
  questions.flatMap((question) => chosenFor(question, claims).map(({ id }) => id));

/** One line per choice. */
export const claimWords = (question: Question, claims?: Claims): string =>
  chosenFor(question, claims)
    .map(({ name }) => name)
    .join('\n');

/** The part of a key that concerns one question. */
export const claimKeyFor = ({ id }: Question, key: ClaimKey): ClaimKey =>
  Object.fromEntries(Object.entries(key).filter(([choice]) => choices[id].some((one) => one.id === choice)));

export interface ClaimResult {
  /** That of its worst choice. */
  verdict: ClaimVerdict | 'missing';
  /** `why` is empty if the key says nothing about that choice. */
  chosen: { choice: Choice; verdict: ClaimVerdict; why: string }[];
  /** A sentence that names the right choices. */
  bestFit: string;
  /** Why they hold, if a wrong choice has no reason of its own. Otherwise empty, or if an instructor gave none. */
  whyRight: string;
}

/** Null if the key has no right choice for this question, which leaves it to the reviewer. */
export function judgeClaim(question: Question, claims: Claims, key: QuestionKey): ClaimResult | null {
  const right = choices[question.id].filter(({ id }) => key.claimKey[id]?.verdict === 'right');
  if (right.length === 0) return null;
  const chosen = chosenFor(question, claims).map((choice) => ({
    choice,
    ...(key.claimKey[choice.id] ?? { verdict: 'wrong' as const, why: '' }),
  }));
  const worst = claimVerdicts.findLast((verdict) => chosen.some((one) => one.verdict === verdict));
  const lacksReason = chosen.some(({ verdict, why }) => verdict === 'wrong' && why === '');
  return {
    verdict: worst && isClaimed(question, claims) ? worst : 'missing',
    chosen,
    bestFit: `The best fit is ${withOr(right.map(({ name }) => `“${name}”`))}.`,
    whyRight: lacksReason ? (key.whyRight ?? instructorsReasons(right, key.claimKey)) : '',
  };
}

/** If several choices are right, each reason says which one it is about. */
const instructorsReasons = (right: readonly Choice[], key: ClaimKey): string =>
  right
    .filter(({ id }) => key[id]!.why !== '')
    .map(({ id, name }) => (right.length > 1 ? `“${name}”: ${key[id]!.why}` : key[id]!.why))
    .join(' ');

/** How many claims got each verdict. A missing one counts as wrong. */
export type ClaimCount = Record<ClaimVerdict, number>;

/** `keys` has one entry per question. */
export function countClaims(claims: Claims, keys: readonly QuestionKey[]): ClaimCount {
  const count = { right: 0, defensible: 0, wrong: 0 };
  for (const [index, question] of questions.entries()) {
    const verdict = judgeClaim(question, claims, keys[index]!)?.verdict;
    if (verdict) count[verdict === 'missing' ? 'wrong' : verdict] += 1;
  }
  return count;
}

/**
 * Whether a writer may accept their own analysis of a listed incident. Defensible claims alone never fail one. Many
 * outages are alike, so if any five sound claims were enough, one set of answers would pass for a third of them (bar.test.ts).
 */
export const meetsBar = ({ right, wrong }: ClaimCount): boolean => wrong === 0 || (wrong === 1 && right >= 4);

export const barSentence = 'Every claim must be right or defensible, but one may be wrong if four are right.';

/** "Claims: 4 right, 2 wrong." */
export function claimCountWords(count: ClaimCount): string {
  const parts = claimVerdicts.filter((verdict) => count[verdict] > 0).map((verdict) => `${count[verdict]} ${verdict}`);
  return `Claims: ${parts.join(', ')}.`;
}
