/** What a kata shows beside its marks: Fluent, bonuses and wins. Like the marks, awards decide nothing. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { kataFamily } from '../kata-definition/variants.ts';
import { isSuccess } from './family-marks.ts';
import { countWon, type KataScores } from './level-scores.ts';
import type { WorkItem } from './work.ts';

export interface Award {
  title: string;
  /** What it stands for, in one sentence. */
  text: string;
}

export interface Earner {
  work: readonly WorkItem[];
  scores: readonly KataScores[];
  /** It rests on every required kata, so a page computes it once. */
  isFluent: boolean;
}

const fluent: Award = { title: 'Fluent', text: 'You have solved every required kata another way.' };

/** Takes any member of the family, and lists only the awards that the learner has earned. */
export function listAwards({ work, scores, isFluent }: Earner, member: Kata, katas: readonly Kata[]): Award[] {
  const family = kataFamily(member, katas);
  const kata = family[0]!;
  return [...(isFluent && kata.required ? [fluent] : []), ...bonusesOf(work, family), ...winsOf(scores, kata)];
}

/** Any whole pass in the family earns a bonus, even in practice, because its verdict says "Bonus passed". */
const bonusesOf = (work: readonly WorkItem[], family: readonly Kata[]): Award[] =>
  family
    .flatMap(({ distinctions = [] }) => distinctions)
    .filter(({ rule }) => work.some((item) => keeps(item, rule) && family.some(({ slug }) => slug === item.kata)))
    .map(({ title, text }) => ({ title: `Bonus: ${title}`, text }));

const keeps = (item: WorkItem, rule: string): boolean =>
  item.kind === 'submission' && item.part === null && Boolean(item.bonus?.includes(rule)) && isSuccess(item);

function winsOf(scores: readonly KataScores[], { slug }: Kata): Award[] {
  const levels = scores.find(({ kata }) => kata === slug)?.levels ?? [];
  const won = countWon(levels);
  if (won === 0) return [];
  const howMany = won === levels.length ? 'every level' : `${won} of ${levels.length}`;
  return [{ title: `Break it: ${howMany}`, text: 'The levels that you have won.' }];
}
