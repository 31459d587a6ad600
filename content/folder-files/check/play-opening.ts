/** The part of a check that plays the execution for a folder's opening, and says what that shows. */
import type { ReportLine } from '#contract/folder/task.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { RunRequest } from '#contract/judge/request.ts';
import { languages } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import { judgedForOpening } from '../../kata-files/judged-folder.ts';
import { eventSentences, narrateFolder, withoutCode } from '../../opening/narrate-folder.ts';
import type { OpeningExample } from '../../opening/opening.ts';
import { mishapWords } from '../../words/mishap.ts';
import type { WholeKata } from '../parse-folder.ts';
import type { WrittenExecution } from '../parse-opening.ts';
import { noteLine, suiteFailure } from './report-lines.ts';

export interface Running {
  on(kata: JudgedKata): { run(request: RunRequest): Promise<RunReport> };
}

export interface PlayedOpening {
  /** A bad one makes the kata unfit. */
  line: ReportLine;
  example?: OpeningExample;
}

/** Throws if the judge fails, which is no fault of the kata. */
export async function playOpening(kata: WholeKata, written: WrittenExecution, judge: Running): Promise<PlayedOpening> {
  const solution = languages
    .flatMap((language) => kata.solutions.filter((one) => one.language === language))
    .find(({ file }) => file === (written.solution ?? file));
  if (!solution) return { line: noteLine('The opening shows no execution, because its solution is not checked.') };
  const { language, source } = solution;
  const file = printableLine(solution.file);
  const report = await judge
    .on(judgedForOpening(kata, written.pick))
    .run({ kata: kata.description.slug, language, source, seed: 1 });
  if (report.kind !== 'ran') return unfit(`The opening’s execution of ${file} fails.`, [whyNotRun(report)]);

  const told = narrateFolder(withoutCode(report.trace));
  const { title: caption = told.caption, steps = told.steps } = written;
  const { events } = told.trace;
  const details = eventSentences(told.trace).flatMap((sentence, index) => {
    const own = written.steps?.find(({ event }) => event === index);
    const sign = steps.some(({ event }) => event === index) ? '*' : '-';
    return [`${sign} Event ${index + 1}: ${sentence}`, ...(own ? [`  Your caption: ${own.sentence}`] : [])];
  });
  const shown = (steps.at(-1)?.event ?? 0) + 1;
  if (shown > events.length)
    return unfit(
      `opening.md has a caption for event ${shown}, but the execution has ${counted(events.length, 'event')}.`,
      details,
    );
  const text = `The opening shows learners how ${file} works, as “${printableLine(caption)}”. It has ${counted(shown, 'event')}, and stops at each * below.`;
  return {
    line: { mark: 'good', text, details: printed(details) },
    example: { caption, steps, trace: { ...told.trace, events: events.slice(0, shown) } },
  };
}

const printed = (details: readonly string[]): string[] => details.map((detail) => printableLine(detail, 500));

const unfit = (text: string, details: readonly string[]): PlayedOpening => ({
  line: { mark: 'bad', text, details: printed(details) },
});

function whyNotRun(report: Exclude<RunReport, { kind: 'ran' }>): string {
  if (report.kind === 'crashed') return report.error;
  if (report.kind !== 'internal-error') return mishapWords(report).join('');
  if (!report.kataError) throw new Error(`the judge failed with ${report.id}`);
  return suiteFailure(report.kataError);
}
