/** Distinctions go beyond the standard, under the same rule: only whole passes within a time limit count. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { missingForFluent, offersFluent, passesInTime } from './fluent.ts';
import type { Distinction } from './standing.ts';
import type { WorkItem } from './work.ts';

/** Fluent comes first, if it is on offer, then each open kata's own distinctions. */
export function distinctionsOf(work: readonly WorkItem[], katas: readonly Kata[]): Distinction[] {
  const open = katas.filter(({ status }) => status === 'open');
  return [...(offersFluent(katas) ? [fluency(work, katas)] : []), ...open.flatMap((kata) => bonusesOf(work, kata))];
}

const bonusesOf = (work: readonly WorkItem[], { slug, distinctions = [] }: Kata): Distinction[] =>
  distinctions.map(({ id, rule, title, text }) => {
    const submission = passesInTime(work, slug).find(({ bonus }) => bonus.includes(rule));
    return { id, title, text, state: submission ? { kind: 'earned', submission } : { kind: 'open' } };
  });

const withAnd = new Intl.ListFormat('en-GB');

function fluency(work: readonly WorkItem[], katas: readonly Kata[]): Distinction {
  const left = missingForFluent(work, katas).map(({ kata }) => kata.title);
  const rule =
    'Every required kata passed in time in two ways: a second language, service or incident. TypeScript and JavaScript are one language here.';
  return {
    id: 'fluent',
    title: 'Fluent',
    text: left.length === 0 ? rule : `${rule} Still to do: ${withAnd.format(left)}.`,
    state: left.length === 0 ? { kind: 'earned', submission: null } : { kind: 'open' },
  };
}
