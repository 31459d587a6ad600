/** Explains an omission by the place in which the waiting node is blocked. */
import type { LocatedViolation, Program, Origins } from '#contract/judge/judge-session.ts';
import type { Finding } from '#grader/check/finding.ts';
import type { Seen } from './picture.ts';

type Explain = (violation: LocatedViolation, seen: Seen, origins: Origins) => LocatedViolation;

/** Call it just before the close play, and its result before the program plays again. */
export function followWaits(program: Program, { finding, cause }: Pick<Seen, 'finding' | 'cause'>): Explain {
  const findBlocked = finding.isOmission || cause?.finding.isOmission ? program.followWaits?.() : undefined;
  if (!findBlocked) return (violation) => violation;
  return (violation, seen, origins) => {
    const { events, ids, lanes } = seen.trace;
    function explained<Told extends { message: string; within?: string | undefined }>(told: Told, found: Finding) {
      const lane = found.atFault ?? events[Math.max(...found.causes)]?.node;
      if (!found.isOmission || lane === undefined) return undefined;
      const node = ids?.[lane] ?? lane;
      const blocked = findBlocked!(node, found.by && origins.get(found.by));
      if (!blocked) return undefined;
      const { line, doing } = blocked;
      const who = lanes ? blocked.who : `${blocked.who} of node ${node}`;
      const message = `${told.message} When the execution ended, ${who} was blocked on line ${line}, ${doing}.`;
      return { ...told, message, line, within: undefined };
    }
    // A verdict says it once, where the mistake starts.
    const blockedCause = violation.cause && seen.cause && explained(violation.cause, seen.cause.finding);
    return blockedCause ? { ...violation, cause: blockedCause } : (explained(violation, seen.finding) ?? violation);
  };
}
