/** A verdict in a working folder, as a lesson: how far the code gets, what goes wrong next, and what to write. Pure. */
import { wrapped } from '#content/families/folder/contracts/layout.ts';
import type { Worded } from '#content/kata-files/worded.ts';
import { plainMarkdown } from '#content/kata-text/plain-markdown.ts';
import { stepPieces } from '#content/kata-text/steps.ts';
import { printable } from '#contract/text/sanitise.ts';
import { executionOf, firstExecution, traceOf } from '#contract/verdict/execution.ts';
import { asLesson, failsAtStep, stepsPassed, stepsPassedText } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { type Paint, painter, shown, shownTitle } from '../grade/paint.ts';
import { verdictText } from '../grade/verdict-text.ts';

export interface LessonOptions {
  colours: boolean;
  all: boolean;
  lesson: Pick<Worded, 'steps' | 'spelling'>;
  /** The most steps that have passed in this folder before. Undefined at its first verdict. */
  reached: number | undefined;
}

const columns = 100;
const printedLinesMax = 20;

export function lessonText(verdict: Verdict, options: LessonOptions): string {
  const { colours, all } = options;
  const paint = painter(colours);
  const narrowed = all ? verdict : asLesson(verdict);
  const headway = headwayLine(verdict, options, paint);
  return [
    verdictText(narrowed, { colours, all, ...(headway !== undefined && { headway }) }),
    ...printedLines(verdict),
    ...stepLines(verdict, options, paint),
  ].join('\n');
}

/** How many steps the verdict passes. Undefined if it does not say, as after an error in compiling. */
export const passedSteps = (verdict: Verdict, count: number): number | undefined =>
  verdict.kind === 'passed' ? count : stepsPassed(verdict)?.passed;

function headwayLine(verdict: Verdict, { lesson, reached }: LessonOptions, paint: Paint): string | undefined {
  const count = lesson.steps.length;
  if (verdict.kind === 'passed' && count > 0)
    return paint('green', `● ${stepsPassedText({ passed: count, of: count })}.`);
  const steps = stepsPassed(verdict);
  if (!steps) return undefined;
  const next = `step ${steps.passed + 1}`;
  const passed = `${stepsPassedText(steps)}.`;
  if (reached !== undefined && steps.passed < reached)
    return `${paint('red', `○ ${passed}`)} An edit broke ${next}, which passed before.`;
  if (steps.passed === reached) return `${paint('yellow', `◐ ${passed}`)} Your code does not pass ${next} yet.`;
  const sign = steps.passed > 0 ? paint('green', `● ${passed}`) : `◌ ${passed}`;
  return failsAtStep(verdict) ? `${sign} This is what goes wrong without ${next}.` : sign;
}

/** A terminal has no viewer beside it, which would show this event by event. */
function printedLines(verdict: Verdict): string[] {
  const name = firstExecution(verdict);
  const execution = name === null ? null : executionOf(verdict, name);
  if (!execution) return [];
  const { events, ids, lanes } = traceOf(execution);
  const lines = events.flatMap(({ console: printed, node, at }) =>
    (printed?.trimEnd().split('\n') ?? []).map(
      (line) => `  ${shown(lanes?.[node] ?? `node ${ids?.[node] ?? node}`)} at ${Math.round(at)}: ${shown(line)}`,
    ),
  );
  const heading = lines.length > printedLinesMax ? 'The end of what your code printed:' : 'Your code printed:';
  return lines.length === 0 ? [] : ['', heading, ...lines.slice(-printedLinesMax)];
}

/** As on the site, a failure never moves the step back, because following an earlier one again could undo a later one. */
function stepLines(
  verdict: Verdict,
  { lesson: { steps, spelling }, reached = 0 }: LessonOptions,
  paint: Paint,
): string[] {
  const passed = passedSteps(verdict, steps.length);
  const current = Math.max(passed ?? 0, reached);
  const step = steps[current];
  // A compiler's errors matter more than a recipe that the learner has seen.
  if (!step || verdict.kind === 'internal-error' || verdict.kind === 'rejected') return [];
  const title = paint('bold', `Step ${current + 1} of ${steps.length}: ${shownTitle(step.title)}`);
  const { look, recipe } = stepPieces(step);
  const showsOpeningFailure = passed === current && failsAtStep(verdict) && asLesson(verdict).kind === 'failed';
  const pieces = look && showsOpeningFailure ? [look, ...recipe] : recipe;
  const markdown = printable(pieces.map((piece) => plainMarkdown(piece, spelling)).join('\n\n'), Infinity);
  return ['', title, '', ...withinColumns(markdown).map((line) => `  ${line}`.trimEnd())];
}

/** Wraps prose, and leaves code and tables as they are. */
function withinColumns(markdown: string): string[] {
  let isCode = false;
  return markdown.split('\n').flatMap((line) => {
    if (line.trimStart().startsWith('```')) isCode = !isCode;
    if (isCode || line.length <= columns || line.startsWith('|')) return line;
    const [marker] = /^\s*(?:-|\d+\.)?\s*/.exec(line)!;
    const lines = wrapped(line.slice(marker.length), columns - marker.length);
    return lines.map((text, index) => (index === 0 ? marker : ' '.repeat(marker.length)) + text);
  });
}
