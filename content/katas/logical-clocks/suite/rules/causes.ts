/** Only one rule of this kata is about a consequence. Every other blames the very event that went wrong. */
import type { Finding } from '#grader/check/finding.ts';
import type { BrokenRule } from '#grader/kit/scenario/scenario.ts';
import type { Clocked } from '../books/clocked.ts';
import { mergeTakesMaximum, onlyOwnEntryMoves, ownEntryCountsEvents, vectorOrderIsCausality } from './clocks.ts';

const vectorRules = [onlyOwnEntryMoves, ownEntryCountsEvents, mergeTakesMaximum];

/** If two vectors contradict their events' order, finds the first wrong step that either of them inherited. */
export function causeOf({ truth }: Clocked, rule: string, findings: ReadonlyMap<string, Finding>): BrokenRule | null {
  if (rule !== vectorOrderIsCausality.id) return null;
  const compared = findings.get(rule)!.causes;
  const isInherited = (tick: number): boolean => compared.some((event) => tick === event || truth.before(tick, event));
  const steps = vectorRules.flatMap(({ id }) => {
    const finding = findings.get(id);
    return finding && isInherited(tickOf(finding)) ? { rule: id, finding } : [];
  });
  return steps.toSorted((a, b) => tickOf(a.finding) - tickOf(b.finding))[0] ?? null;
}

const tickOf = ({ causes }: Finding): number => Math.max(...causes);
