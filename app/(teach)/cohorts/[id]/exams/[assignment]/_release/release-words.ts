/** What the room says about an exam's release. Pure. */
import type { ReleaseLevel } from '#contract/teaching/release.ts';
import { counted } from '#contract/text/counted.ts';
import type { KataRelease, Names } from '#server/summaries/release/release.ts';
import { listedNames } from '#ui/text/listed-names.ts';

export const levelWords: Record<ReleaseLevel, { label: string; note: string }> = {
  points: { label: 'Points only', note: 'Their code, its verdicts and the task stay closed.' },
  verdicts: { label: 'Verdicts', note: 'Also their code, its verdicts and your comments, but not the task.' },
  practice: { label: 'Verdicts and practice', note: 'Also the task, which they can then practise.' },
};

/** The hall may see the room on a projector, so this names no kata. */
export function statusWords(releases: readonly KataRelease[]): string {
  const words = releases.map(({ level, byDates, isCopied }) => {
    if (isCopied) return 'Points only, while a later copy of this cohort examines the kata';
    return byDates && level === 'points' ? 'After the last window' : levelWords[level].label;
  });
  return new Set(words).size === 1 ? words[0]! : 'Differs by kata';
}

/** How many learners wait for verdicts that an instructor can release. */
export const countWaiting = (releases: readonly KataRelease[]): number =>
  releases.reduce(
    (sum, { level, byDates, isCopied, finished }) => sum + (level === 'points' && !byDates && !isCopied ? finished : 0),
    0,
  );

const listed = ({ names, count }: Names): string =>
  listedNames([...names, ...(count > names.length ? [`${count - names.length} more`] : [])]);

/** Who may yet sit the kata, and could learn it from a classmate. */
export function sitterWords({ toSit, absent, otherExams }: KataRelease): string[] {
  const lines = [
    toSit.count > 0 && `Still to sit or finish: ${listed(toSit)}.`,
    absent.count > 0 && `Absent, and without other dates: ${listed(absent)}.`,
    otherExams.length > 0 &&
      `Learners have yet to sit this kata in ${listedNames(otherExams.map((title) => `“${title}”`))}.`,
  ];
  return lines.filter((line) => line !== false);
}

export function releaseNotes({ byDates, isCopied, homework }: KataRelease, level: ReleaseLevel): string[] {
  const notes = [
    byDates && 'Until now, this kata opened by itself after the last window. Once you save, only you release it.',
    isCopied &&
      'A later copy of this cohort has an exam on this kata. Learners here see only their points until that exam is released for practice, or removed.',
    level !== 'practice' &&
      homework.length > 0 &&
      `It is also the kata of ${listedNames(homework.map((title) => `“${title}”`))}. They can’t do that homework until you release practice.`,
  ];
  return notes.filter((note) => note !== false);
}

export const waitingWords = (count: number, leads: boolean): string =>
  `${counted(count, 'learner has', 'learners have')} sat this exam, but can’t see their code or verdicts until ${leads ? 'you press Release' : 'an instructor releases them'}.`;
