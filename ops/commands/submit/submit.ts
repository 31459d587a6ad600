/** Submits a file, waits for its verdict and prints it. Nothing that the site says can drive the terminal. */
import { randomUUID } from 'node:crypto';
import { receiptSchema, submissionSchema } from '#contract/api/submissions.ts';
import { grouped } from '#contract/text/counted.ts';
import { printable } from '#contract/text/sanitise.ts';
import { minuteMs } from '#contract/time-units.ts';
import { asLesson, type StepsPassed, stepsPassed, stepsPassedText } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { exitCodeOf } from '../grade/exit-code.ts';
import { verdictText } from '../grade/verdict-text.ts';
import { askSite, type Site } from './ask-site.ts';
import { readCommand } from './read-command.ts';
import { giveUp, type Terminal } from './terminal.ts';

const waitMinutesMax = 10;
/** The least time between two lines about the queue. */
const placeEveryMs = 5000;

const progressSchema = submissionSchema.pick({ verdict: true, ahead: true, currentStep: true });

/** Resolves to the exit code. Only the verdict goes to `print`. */
export async function submit(args: string[], terminal: Terminal): Promise<number> {
  try {
    const { origin, token, practice, json } = await readCommand(args, terminal.env);
    const site = { ...terminal, origin, token, ifAway: 'Check your submissions on the site before you try again.' };
    const { id } = await askSite(site, '/submissions', receiptSchema, { ...practice, idempotencyKey: randomUUID() });
    terminal.warn(`Submitted as practice: ${origin}/submissions/${id}`);
    const { verdict, currentStep } = await awaitVerdict(site, id);
    terminal.print(json ? harmlessJson(verdict) : harmlessText(asLesson(verdict), terminal.colours));
    const steps = stepsPassed(verdict);
    if (steps) terminal.warn(lessonLine(steps, currentStep));
    return exitCodeOf(verdict.kind);
  } catch (error) {
    return giveUp(terminal, error);
  }
}

/** The site names no step after a pass of them all, and an older one never does. */
function lessonLine(steps: StepsPassed, currentStep: number | undefined): string {
  if (currentStep === undefined) return `${stepsPassedText(steps)}.`;
  return currentStep > steps.passed + 1
    ? `Step ${currentStep} of ${steps.of} does not pass yet. The kata’s page on the site explains it.`
    : `${stepsPassedText(steps)}. The kata’s page on the site explains the next one.`;
}

/** Most verdicts take under a second. A long wait means a busy site, so the pauses grow. */
async function awaitVerdict(site: Site, id: string): Promise<{ verdict: Verdict; currentStep?: number }> {
  const endMs = site.clock.nowMs() + waitMinutesMax * minuteMs;
  let told = { ahead: 0, atMs: -Infinity };
  for (let pauseMs = 300; site.clock.nowMs() < endMs; pauseMs = Math.min(pauseMs * 1.3, 3000)) {
    await site.clock.pause(pauseMs);
    const { verdict, ahead, currentStep } = await askSite(site, `/submissions/${id}`, progressSchema);
    if (verdict !== null) return { verdict, currentStep };
    const atMs = site.clock.nowMs();
    if (!ahead || ahead === told.ahead || atMs - told.atMs < placeEveryMs) continue;
    site.warn(`${grouped(ahead)} ahead in the queue.`);
    told = { ahead, atMs };
  }
  throw new Error(`No verdict came in ${waitMinutesMax} minutes. The submission is kept, and its page will show it.`);
}

/** `verdictText` distrusts only the learner's words, but here a rule's title is foreign too. */
function harmlessText(verdict: Verdict, colours: boolean): string {
  const more = 'The submission’s page has the other counterexamples.';
  const text = printable(verdictText(verdict, { colours, more }), Infinity);
  // Only the codes of our own few styles come back.
  return colours ? text.replaceAll(/␛(?=\[(1|2|22|3[1239])m)/g, '\u001b') : text;
}

/** JSON escapes only the first 32 control characters. Escaping the others changes no value. */
const harmlessJson = (verdict: Verdict): string =>
  JSON.stringify(verdict).replaceAll(
    /[\p{Cc}\p{Bidi_Control}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
