/** Follows a breach back to the first one that led to it. Each rule says what its own breach rests on. */
import type { Finding } from '#grader/check/finding.ts';
import type { BrokenRule } from '#grader/kit/scenario/scenario.ts';
import { isDeadline } from '../world/story.ts';
import type { Books } from './books/book-entries.ts';
import type { Breach } from './rules/rule.ts';

/** `tied` is the id of the variant's rule that a claim must end with its hold. */
export function firstCause(
  books: Books,
  breach: Breach,
  findings: ReadonlyMap<string, Finding>,
  tied: string,
): BrokenRule | null {
  const cause = breach.cause?.();
  if (!cause) return null;
  if ('untiedBy' in cause) {
    const finding = findings.get(tied);
    return finding?.atFault === cause.untiedBy ? { rule: tied, finding } : null;
  }
  return (
    firstCause(books, cause.finding, findings, tied) ?? { ...cause, finding: withoutDeadline(books, cause.finding) }
  );
}

/** A deadline stands after all other events, so a picture has room only for the one that ends it. */
function withoutDeadline({ election }: Books, found: Finding): Finding {
  const isReal = (_: number, nth: number): boolean => !isDeadline(election.events[found.causes[nth]!]!);
  return { ...found, causes: found.causes.filter(isReal), cited: found.cited.filter(isReal) };
}
