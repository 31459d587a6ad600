/** The mistakes that a folder kata's verdict names. Pure. */
import type { Cause, NamedMistake, Verdict, Violation } from './verdict.ts';

/** Undefined unless the violation's cause is a named mistake. Its headline then replaces the rule's. */
export const namedMistakeIn = ({ cause }: Pick<Violation, 'cause'>): Cause | undefined =>
  cause?.mistake ? cause : undefined;

/** Leaves the broken rule alone. */
export function withoutMistake(
  violation: Violation,
  isKept: (mistake: NamedMistake) => boolean = () => false,
): Violation {
  const { cause, ...rest } = violation;
  return cause?.mistake && !isKept(cause.mistake) ? rest : violation;
}

/** Drops every named mistake that is not kept, also from a step's shortfall. */
export function withoutMistakes(verdict: Verdict, isKept?: (mistake: NamedMistake) => boolean): Verdict {
  if (verdict.kind !== 'failed' && verdict.kind !== 'crashed') return verdict;
  const plain = (violation: Violation): Violation => withoutMistake(violation, isKept);
  const { steps } = verdict;
  const shortfall = steps?.within?.shortfall;
  return {
    ...verdict,
    ...(verdict.kind === 'failed' && { violations: verdict.violations.map(plain) }),
    ...(shortfall?.kind === 'violation' && {
      steps: {
        ...steps!,
        within: { ...steps!.within!, shortfall: { ...shortfall, violation: plain(shortfall.violation) } },
      },
    }),
  };
}
