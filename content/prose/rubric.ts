/**
 * A rubric is a list of lines that a reviewer marks one by one. It is a key, so writers see it only after submitting.
 */
import { z } from 'zod';
import type { QuestionKey } from './claim-verdicts.ts';

export interface RubricLine {
  /** Unique within the rubric. Reviews store it permanently, so never reuse it. */
  id: string;
  /** Markdown: the statement that the text must make. */
  text: string;
  /** What the line is about, without giving it away. Its writer sees this with their mark while the key is closed. */
  topic?: string;
  /** Clues that distinguish “met” from “partly”. */
  lookFor: readonly string[];
}

export interface Rubric {
  lines: readonly RubricLine[];
  /** Markdown: a model answer, or '' if the file gives none because the lines say it all. */
  model: string;
  /** Common wrong claims. */
  traps: readonly string[];
  /** Plain text: the key to an instructor's own incident, whose lines are general. Only its cohort gets it. */
  instructorsKey?: string;
  /** One per line, for an analysis whose claims the site can check. */
  keys?: readonly QuestionKey[] | undefined;
}

/** What a kata's rubric-key.yaml holds: a rubric for each kind of prose that it asks for, other than an analysis. */
export interface Rubrics {
  explanation?: Rubric;
  argument?: Rubric;
}

/** The lines without the key, to hang marks on. */
export const bareRubricOf = ({ lines }: Rubric): Rubric => ({
  lines: lines.map(({ id, topic = '' }) => ({ id, text: topic, lookFor: [] })),
  model: '',
  traps: [],
});

export const markSchema = z.enum(['met', 'partly', 'missing']);
export type Mark = z.infer<typeof markSchema>;

export const marksSchema = z.record(z.string().max(100), markSchema);
/** By line id. */
export type Marks = z.infer<typeof marksSchema>;

const markValues: Readonly<Record<Mark, number>> = { met: 1, partly: 0.5, missing: 0 };

/** How many lines the marks amount to. */
export const sumOfMarks = (marks: Marks): number =>
  Object.values(marks).reduce((sum, mark) => sum + markValues[mark], 0);

export type Assessment =
  | { kind: 'unfinished'; unmarked: string[] }
  | { kind: 'assessed'; outcome: 'accepted' | 'returned' };

/**
 * Turns marks into an outcome, whether a reviewer or the writer gave them. The bar is every line marked, none missing,
 * and at least two thirds met.
 */
export function assess({ lines }: Rubric, marks: Marks): Assessment {
  const given = lines.map(({ id }) => marks[id]);
  const unmarked = lines.filter((_line, index) => given[index] === undefined).map(({ id }) => id);
  if (unmarked.length > 0) return { kind: 'unfinished', unmarked };
  const met = given.filter((mark) => mark === 'met').length;
  const accepted = !given.includes('missing') && 3 * met >= 2 * lines.length;
  return { kind: 'assessed', outcome: accepted ? 'accepted' : 'returned' };
}
