/** An election's result as a person reads it in a terminal. */
import { counted } from '#contract/text/counted.ts';
import { cut, outcomeText } from '../outcome-text.ts';
import { type LiveResult, seconds } from './result.ts';

const actions = { follow: 'steps down', killed: 'is killed', paused: 'is paused', resumed: 'resumes' };

/** The whole result, without a newline at its end. */
export function resultText(result: LiveResult, colours: boolean): string {
  const words = {
    passed: 'no two nodes led at once, and another took over each time.',
    failed:
      result.overlaps.length > 0
        ? 'two nodes led at once.'
        : 'no two nodes led at once, but something else went wrong.',
    details: result.events.length > 0 ? [timeline(result), fenceLines(result)] : [],
  };
  return outcomeText(result, words, colours);
}

function timeline({ events }: LiveResult): string[] {
  const rows = events.map((event) => `${seconds(event.atMs).padStart(9)}  ${event.node} ${actionOf(event)}`);
  return ['Who led when:', ...cut(rows)];
}

function actionOf(event: LiveResult['events'][number]): string {
  if (event.kind === 'lead') return `leads with token ${event.token}`;
  return event.kind === 'stalled'
    ? `stands still for ${seconds(event.forMs)}, which counts as a pause`
    : actions[event.kind];
}

function fenceLines({ refused }: LiveResult): string[] {
  if (refused.length === 0) return ['A fenced resource would have refused nothing.'];
  const rows = refused.map(
    ({ atMs, writes, node, token, greatest }) =>
      `${seconds(atMs).padStart(9)}  ${counted(writes, 'write')} by ${node} with token ${token}, because it had seen ${greatest}`,
  );
  return ['A fenced resource would have refused:', ...cut(rows)];
}
