/** What a learner's work lacks for all of a kata's points. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { analysesOf, attemptsOf, isWhole } from '../standing/evidence.ts';
import type { WorkItem } from '../standing/work.ts';
import type { Missing } from './missing-words.ts';
import type { Parts } from './submitted.ts';

/** In the order in which one would do it. */
export function missingOf(work: readonly WorkItem[], kata: Kata, parts: Parts): Missing[] {
  const missing = parts.work.kind === 'open' ? unsubmitted(work, kata) : [];
  if (parts.work.kind === 'returned') missing.push(kata.prose === 'analysis' ? 'new-analysis' : 'new-argument');
  if (parts.sentence?.kind === 'open') missing.push('sentence');
  if (parts.sentence?.kind === 'returned') missing.push('new-sentence');
  if (parts.work.kind === 'in-review' || parts.sentence?.kind === 'in-review') missing.push('review');
  return missing;
}

function unsubmitted(work: readonly WorkItem[], { slug, requirement }: Kata): Missing[] {
  const passes = attemptsOf(work, slug).filter(({ counting }) => counting.kind === 'counts');
  switch (requirement?.demand ?? 'pass') {
    case 'pass':
      return ['pass'];
    case 'pass-with-argument':
      return passes.length === 0 ? ['pass', 'argument'] : ['argument'];
    case 'two-passes-one-from-memory':
      if (passes.some(({ attempt }) => attempt.mode === 'from-memory')) return ['pass'];
      return passes.some(isWhole) ? ['from-memory'] : ['pass', 'from-memory'];
    case 'two-analyses': {
      const hasOne = analysesOf(work, slug).some(({ counting }) => counting.kind !== 'does-not-count');
      return hasOne ? ['second-analysis'] : ['analyses'];
    }
  }
}
