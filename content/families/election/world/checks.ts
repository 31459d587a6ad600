/** The public checks: harm that anyone can see in the diagram. A correct candidate never fails one. */
import type { RunSummary } from '#contract/verdict/run-report.ts';
import { finding } from '#grader/check/finding.ts';
import { summarised } from '#grader/kit/world/summary.ts';
import { limits } from './limits.ts';
import { type Moment, takesTheLead } from './moments.ts';

export const harmIn = (moments: readonly Moment[]): RunSummary | null =>
  twoLeaders(moments) ?? oldToken(moments) ?? escapedError(moments);

/** A paused leader is excused. If it still leads when its grace ends, it writes, so the trace has an event there. */
function twoLeaders(moments: readonly Moment[]): RunSummary | null {
  const leaders = new Map<number, Moment>();
  const excusedUntil = new Map<number, number>();
  for (const moment of moments) {
    const { node, kind, at } = moment;
    if (kind === 'pause') excusedUntil.set(node, Infinity);
    if (kind === 'resume') excusedUntil.set(node, at + limits.graceMs);
    if (moment.token === undefined) leaders.delete(node);
    else if (!leaders.has(node)) leaders.set(node, moment);
    const [first, second] = [...leaders.values()].filter((one) => at > (excusedUntil.get(one.node) ?? -1));
    if (!first || !second) continue;
    const sentence =
      second === moment
        ? finding`Node ${first.who} began to lead ${first.when}, and had not stepped down when node ${second.who} began ${second.when}.`
        : finding`Node ${second.who} took over ${second.when}. Node ${first.who} woke from its pause, and had not stepped down ${moment.when}.`;
    return summarised('harm', 'Two leaders at once', sentence);
  }
  return null;
}

function oldToken(moments: readonly Moment[]): RunSummary | null {
  const leads = moments.filter(takesTheLead);
  for (const [place, next] of leads.entries()) {
    const last = leads[place - 1];
    if (!last || last.node === next.node || last.token! < next.token!) continue;
    const sentence = finding`Node ${last.who} had token ${last.token!} ${last.when}, and node ${next.who} took over with token ${next.token!} ${next.when}.`;
    return summarised('harm', 'The new leader’s token was no greater', sentence);
  }
  return null;
}

function escapedError(moments: readonly Moment[]): RunSummary | null {
  const ended = moments.find((moment) => moment.did('escaped'));
  return ended
    ? summarised('harm', `An error ended node ${ended.who}`, finding`Nothing caught the error ${ended.when}.`)
    : null;
}
