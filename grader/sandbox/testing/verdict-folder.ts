import type { Verdict } from '#contract/verdict/verdict.ts';

/** The folder of hostile programs in which one with this verdict belongs. */
export function folderOf(verdict: Verdict): string {
  if (verdict.kind === 'exhausted') return `exhausted-${verdict.resource}`;
  return verdict.kind === 'rejected' ? `rejected-${verdict.reason}` : verdict.kind;
}
