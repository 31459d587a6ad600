/** Partial credit for written work: the marks that a reviewer gives are the points. Pure. */
import { sumOfMarks, type Marks } from '../prose/rubric.ts';
import { countsInTime, isGivenUp } from '../standing/evidence.ts';
import { countedIncident, type WorkItem, type WritingItem } from '../standing/work.ts';
import type { Shares } from './shares.ts';

export interface Marked {
  /** `met` of the `lines` that the kata's texts have between them. A line that is partly met counts half. */
  met: number;
  lines: number;
  /** The ids of the versions that have those marks. */
  texts: string[];
  /** Present if a text that awaits review could earn more. */
  awaitsReview?: true | undefined;
}

/** In an analysis's rubric, and in an argument's. Rubrics are secret, so the build and a test compare them with this. */
export const linesPerText = 6;

/** A line is worth half a stage, so that an argument earns three tenths of the points beside seven stages. */
export const markedFraction = ({ met, lines }: Pick<Marked, 'met' | 'lines'>, shares: Shares | null): number =>
  (2 * (shares?.held ?? 0) + met) / (2 * (shares?.stages ?? 0) + lines);

/** The text of one timed attempt. */
export interface TimelyText {
  /** The version that was in time. */
  first: WritingItem;
  /** The version whose marks count. */
  marked: WritingItem | undefined;
  waits: boolean;
}

/** `work` must be as the cohort counts it. */
export function timelyTexts(work: readonly WorkItem[], kind: 'analysis' | 'argument'): TimelyText[] {
  const texts = work
    .filter((item): item is WritingItem => item.kind === kind && item.review.kind !== 'incomplete')
    .toSorted((one, other) => one.at.getTime() - other.at.getTime());
  return [...Map.groupBy(texts, ({ attempt }) => attempt?.id).values()].flatMap((versions) => {
    const first = versions[0]!;
    const { attempt, at } = first;
    if (attempt === null || attempt.mode === 'practice' || !countsInTime(attempt, at)) return [];
    // As with stages, giving an attempt up takes no argument's share back.
    if (kind === 'analysis' && isGivenUp(attempt)) return [];
    return { first, marked: markedAmong(versions), waits: versions.at(-1)!.review.kind === 'waiting' };
  });
}

/** The last that the cohort has marked, unless another cohort has accepted a later one with marks as good. */
function markedAmong(versions: readonly WritingItem[]): WritingItem | undefined {
  const own = versions.findLastIndex(({ marking }) => marking?.byCohort);
  return versions
    .filter(({ marking }, index) => marking && index >= own)
    .toSorted((one, other) => sumOfMarks(marksOn(one)) - sumOfMarks(marksOn(other)))
    .at(-1);
}

export const marksOn = (text: WritingItem | undefined): Marks => text?.marking?.marks ?? {};

const metIn = ({ marked }: TimelyText): number => sumOfMarks(marksOn(marked));

/** What a text would have if its review went as well as it can. */
const metAtBest = (text: TimelyText): number => (text.waits ? linesPerText : metIn(text));

type Worth = (text: TimelyText) => number;

/** Work that earns points together. Among equals, the earliest counts. */
interface Earning {
  texts: readonly TimelyText[];
  shares: Shares | null;
}

interface MarkedWork extends Earning {
  marked: Marked;
}

const sumOf = ({ texts }: Earning, worth: Worth): number => texts.reduce((sum, text) => sum + worth(text), 0);

const fractionBy = (worth: Worth, earning: Earning, lines: number): number =>
  markedFraction({ met: sumOf(earning, worth), lines }, earning.shares);

function markedWorkOf(lines: number, bestBy: (worth: Worth) => Earning): MarkedWork {
  const best = bestBy(metIn);
  const mayRise = fractionBy(metAtBest, bestBy(metAtBest), lines) > fractionBy(metIn, best, lines);
  const texts = best.texts.flatMap(({ marked }) => marked?.id ?? []);
  return { ...best, marked: { met: sumOf(best, metIn), lines, texts, ...(mayRise && { awaitsReview: true }) } };
}

/** The best analyses of two different incidents. */
export function markedAnalyses(work: readonly WorkItem[]): MarkedWork {
  const texts = timelyTexts(work, 'analysis');
  return markedWorkOf(2 * linesPerText, (worth) => {
    const ranked = texts.toSorted((one, other) => worth(other) - worth(one));
    const byIncident = Map.groupBy(ranked, ({ first }) => countedIncident(first));
    return { texts: [...byIncident.values()].slice(0, 2).map(([text]) => text!), shares: null };
  });
}

/** The attempt whose stages and argument earn most. An argument is about its own attempt's code, so it needs some. */
export function markedArgument(work: readonly WorkItem[], stagesIn: (work: readonly WorkItem[]) => Shares): MarkedWork {
  const argued = timelyTexts(work, 'argument')
    .map((text) => ({
      texts: [text],
      shares: stagesIn(work.filter(({ attempt }) => attempt?.id === text.first.attempt!.id)),
    }))
    .filter(({ shares }) => shares.held > 0);
  const attempts = [...argued, { texts: [], shares: stagesIn(work) }];
  return markedWorkOf(linesPerText, (worth) =>
    attempts.reduce((best, one) =>
      fractionBy(worth, one, linesPerText) > fractionBy(worth, best, linesPerText) ? one : best,
    ),
  );
}
