/** What Run, and a pass, show of an execution without faults, and what Run says of the scenes. */
import { headlineFromTitle } from '#content/words/verdict-titles.ts';
import type { Description } from '#contract/folder/description.ts';
import type { Program, RunResult } from '#contract/judge/judge-session.ts';
import { counted } from '#contract/text/counted.ts';
import type { BudgetUse } from '#contract/verdict/budget.ts';
import type { RunSummary } from '#contract/verdict/run-report.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { finding } from '#grader/check/finding.ts';
import type { Steps } from '#grader/check/steps.ts';
import { pictureOf } from '#grader/kit/counterexample/picture.ts';
import { executionCeilingOf, usualCeiling } from '#grader/kit/event-limits.ts';
import { playOnce } from '#grader/kit/scenario/playing.ts';
import type { Outcome, Play } from '#grader/kit/scenario/scenario.ts';
import { tallyLog } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { summarised } from '#grader/kit/world/summary.ts';
import { partOf } from '#grader/kit/world/with-events.ts';
import { authorsWords, gapBeside } from './play/authors-words.ts';
import { budgetUses } from './play/budgets.ts';
import type { Played } from './play/findings.ts';
import { toldUpTo, traceOf } from './play/trace.ts';
import { type SceneSchedule, sceneSeed } from './schedules/scenes.ts';

/** Events after the last that clients saw, such as acknowledgements. A heartbeat would go on for ever. */
const tailEventsMax = 20;
const eventsMax = 1_000;

export function sampleOf(played: Played): Trace {
  const lastSeen = played.execution.clients.entries.at(-1)?.event ?? 0;
  const told = toldUpTo(played, played.turns.length);
  const tail = told.findIndex((event) => event > lastSeen);
  return partOf(traceOf(played), told.slice(0, Math.min(eventsMax, tail < 0 ? Infinity : tail + tailEventsMax)));
}

export function runResultOf(played: Played): RunResult {
  const { kata, clients, mail, cluster } = played.execution;
  const { rules } = kata.description;
  const rule = Object.keys(rules).find((id) => played.findings.has(id));
  if (rule === undefined) {
    const did = clients.counts.request > 0 ? `handled ${counted(clients.counts.request, 'request')} with` : 'sent';
    const sentence = finding`${counted(cluster.ids.length, 'node')} ${did} ${counted(mail.letters.length, 'message')}. Submit to try your code with faults.`;
    const summary = summarised('fine', 'Every rule held, without faults', sentence);
    return { kind: 'ran', trace: sampleOf(played), summary, complaints: [] };
  }
  const found = played.findings.get(rule)!;
  const told = toldUpTo(played, Math.max(...found.causes));
  const { trace, causes } = pictureOf({ finding: found, trace: traceOf(played), told }).picture;
  const { title, headline = headlineFromTitle(title) } = rules[rule]!;
  const outcome = kata.author.outline.eventually.has(rule) ? 'short' : 'harm';
  return { kind: 'ran', trace, summary: summarised(outcome, headline, { ...found, causes }), complaints: [] };
}

/** Once the visible scenario keeps every rule, a run also plays the scenes. It still shows that scenario and its output. */
export function* withScenes(
  result: RunResult,
  description: Description,
  program: Program,
  scenes: readonly Play[],
): Steps<RunResult> {
  if (scenes.length === 0 || result.kind !== 'ran' || result.summary?.outcome !== 'fine') return result;
  const subject = subjectOf(program, executionCeilingOf(usualCeiling));
  const reports: BudgetUse[] = [];
  let trouble: RunSummary | undefined;
  // Listening keeps their output out of the console.
  program.listen(true);
  for (const play of scenes) {
    const outcome = yield* playOnce({ program, subject }, play, sceneSeed, tallyLog(subject.meter));
    if (outcome.kind === 'played') reports.push(...(outcome.observed as Played).budgets);
    trouble ??= troubleIn(description, play.schedule as SceneSchedule, outcome);
  }
  program.listen(false);
  const held = {
    ...result.summary,
    headline: `Every rule held, also in ${scenes.length > 1 ? 'the scenes' : 'the scene'}`,
  };
  return { ...result, summary: trouble ?? held, budgets: budgetUses(description, reports) };
}

/** It cites nothing, because the run shows another execution. */
function troubleIn({ scenes, rules }: Description, { id }: SceneSchedule, outcome: Outcome): RunSummary | undefined {
  const scene = authorsWords()(scenes![id]!.title);
  const told = (headline: string, what: string, more = 'that execution'): RunSummary => {
    const gap = gapBeside(scene + what);
    return summarised('short', headline, finding`In the scene “${scene}”:${gap}${what}${gap}Submit to see ${more}.`);
  };
  if (outcome.kind === 'crashed')
    return told('A scene ended in an error', `${outcome.crash.message.replace(/\.$/, '')}.`);
  const [broken] = outcome.findings;
  if (!broken) return undefined;
  const { title, headline = headlineFromTitle(title) } = rules[broken[0]]!;
  return told(headline, broken[1].message, broken[1].budget && 'where that cost arose');
}
