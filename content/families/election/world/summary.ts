/** Says what happened in the visible scenario: the harm that a public check found, or else who led. */
import type { RunSummary } from '#contract/verdict/run-report.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import { mark, summarised } from '#grader/kit/world/summary.ts';
import { harmIn } from './checks.ts';
import { limits } from './limits.ts';
import { type Moment, momentsOf, takesTheLead } from './moments.ts';
import { letterOf } from './schedule.ts';

export function summaryOf(trace: Trace): RunSummary {
  const moments = momentsOf(trace);
  return harmIn(moments) ?? leadersIn(moments);
}

const led = ({ who, token, when }: Moment): Finding => finding`Node ${who} led with token ${token!} ${when}.`;

/** Follows the scenario as far as the program got: a leader, its pause, a takeover, a stop and a handover. */
function leadersIn(moments: readonly Moment[]): RunSummary {
  const next = (after: Moment, isIt: (moment: Moment) => boolean) => moments.slice(after.index + 1).find(isIt);
  const told: Finding[] = [];
  const short = (headline: string, ...more: Finding[]) => summarised('short', headline, ...told, ...more);
  /** Null if the leader kept its lead until the scenario's next `fault`. */
  function droppedBy(leader: Moment, fault: Moment | undefined): RunSummary | null {
    const end = next(leader, (one) => one.node === leader.node && one.did('follow'));
    if (!end || (fault && fault.index <= end.index)) return null;
    return short(`Node ${leader.who} led, but did not keep the lead`, finding`It stepped down ${end.when}.`);
  }

  const first = moments.find(takesTheLead);
  if (!first) {
    const brief = moments.find((one) => one.did('lead'));
    return short(
      'Nobody led',
      brief
        ? finding`Node ${brief.who} called lead() ${brief.when}, but stepped down at once.`
        : finding`No node ever called lead().`,
    );
  }
  told.push(led(first));
  const pause = moments.find(({ kind }) => kind === 'pause');
  const stop = moments.find(({ ledger }) => ledger?.['cause'] === 'stop');
  const early = droppedBy(first, pause ?? stop);
  if (early) return early;
  if (!pause) return short(`Node ${first.who} led, but late`, finding`That left no time to try a pause.`);
  told.push(finding`The scenario paused it ${pause.when}.`);

  const second = next(pause, takesTheLead);
  if (!second || second.node === first.node) return short(`Node ${first.who} led and was paused, and nobody took over`);
  told.push(led(second));
  const dropped = droppedBy(second, stop);
  if (dropped) return dropped;
  if (!stop || stop.index < second.index) return short(`Node ${second.who} took over, but late`);
  const stale = moments.find((one) => one.did('refused'));
  if (stale?.message)
    told.push(
      finding`The resource refused a stale write from node ${letterOf(stale.message.from)}${mark(stale.index)}.`,
    );
  told.push(finding`The scenario stopped node ${stop.who} ${stop.when}.`);

  const third = next(stop, takesTheLead);
  if (!third) return short(`Node ${stop.who} was stopped, and nobody took over`);
  told.push(led(third));
  if (third.node === stop.node) return short(`Node ${stop.who} was stopped, but led again`);
  if (third.at - stop.at > limits.handOverMs)
    return short(`Node ${stop.who} was stopped, and node ${third.who} took over late`);
  return summarised('fine', `Node ${first.who} led, was paused, and node ${second.who} took over`, ...told);
}
