/** The visible scenario: a leader commits one command and crashes. Its successor commits another, also on the first. */
import type { RunResult } from '#contract/judge/judge-session.ts';
import type { RunSummary } from '#contract/verdict/run-report.ts';
import { finding } from '#grader/check/finding.ts';
import type { Steps } from '#grader/check/steps.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { summarised } from '#grader/kit/world/summary.ts';
import { type Execution, traceOf } from './execution.ts';
import { harmHeadlines, harmTold } from './harms.ts';
import { startsWith } from './logs.ts';
import { Player } from './player.ts';
import { LogTimeline } from './timeline.ts';
import { when } from './turn.ts';

export const shownSchedule = new LogTimeline(3).elect(0).propose().tick(2).crash(0).elect(1).restart(0).end();

/** Only a flood of messages gets this far. */
const eventsMax = 2_000;

export function* visible(subject: Subject): Steps<RunResult> {
  const execution = yield* new Player().play(shownSchedule, subject, {
    goesOn: ({ event }, inFlight) => subject.meter.count() && event + inFlight < eventsMax,
  });
  if (execution.crash) throw execution.crash.error;
  return { kind: 'ran', trace: traceOf(execution), summary: summaryOf(execution), complaints: [] };
}

function summaryOf({ turns, harm, probe, fates }: Execution): RunSummary {
  const last = turns.at(-1)!;
  if (last.malformed !== null)
    return summarised(
      'harm',
      'A node’s state doesn’t fit the contract',
      finding`Node ${last.id} ended the run ${when(last)}: its ${last.malformed}`,
    );
  if (harm) return summarised('harm', harmHeadlines[harm.kind], harmTold(harm, when));
  if (fates.length > eventsMax / 2)
    return summarised(
      'short',
      'The messages never stopped',
      finding`Three nodes sent ${fates.length} messages for two commands.`,
    );
  if (!probe)
    return summarised(
      'short',
      'Nobody led',
      finding`No node was leader of the latest term when the last command was due.`,
    );
  const proposal = turns.findLast(({ call }) => call?.method === 'propose')!;
  const { log } = proposal.after;
  const asked = finding`Node ${proposal.id} took over from a crashed leader, and got a new command ${when(proposal)}.`;
  if (log.length < probe.index)
    return summarised('short', 'The leader added no entry', asked, finding`Its log did not grow.`);
  const ends = probe.nodes.map((node) => turns.findLast((turn) => turn.node === node)!);
  const lacking = ends.find(({ after }) => !startsWith(after.log, log));
  if (lacking)
    return summarised('short', 'The log was not copied', asked, finding`Node ${lacking.id} never got the same log.`);
  const behind = ends.find(({ after }) => after.commitIndex < probe.index);
  return behind
    ? summarised(
        'short',
        'The log was copied, but not committed everywhere',
        asked,
        finding`Node ${behind.id} never committed it.`,
      )
    : summarised(
        'fine',
        'All three nodes committed the same log',
        asked,
        finding`Every node then stored and committed it.`,
      );
}
