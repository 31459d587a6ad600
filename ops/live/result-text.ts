/** A live run's result as a person reads it in a terminal. */
import { counted } from '../../contract/text/counted.ts';
import { type Paint, painter, shown } from '../grade/paint.ts';
import { type LiveResult, seconds } from './result.ts';

const rowsMax = 40;
const deeds = { follow: 'steps down', killed: 'is killed', paused: 'is paused', resumed: 'resumes' };

/** The whole result, without a newline at its end. */
export function resultText(result: LiveResult, colours: boolean): string {
  const paint = painter(colours);
  const { kata, server, events, violations } = result;
  const paragraphs = [
    [headline(result, paint), ...violations.map(({ message }) => `  ${message}`)],
    ...(events.length > 0 ? [timeline(result), fenceLines(result)] : []),
    [paint('dim', server ? `${kata} · ${server.name} ${shown(server.version)} · run without a sandbox` : kata)],
  ];
  return paragraphs.map((lines) => lines.join('\n')).join('\n\n');
}

function headline(result: LiveResult, paint: Paint): string {
  const line = 'line' in result && result.line ? ` at line ${result.line}` : '';
  switch (result.kind) {
    case 'passed':
      return `${paint('green', '● Passed')}: no two nodes led at once, and another took over each time.`;
    case 'failed':
      return `${paint('red', '○ Failed')}: ${result.overlaps.length > 0 ? 'two nodes led at once.' : 'no two nodes led at once, but something else went wrong.'}`;
    case 'crashed':
      return `${paint('red', '○ Crashed')}${line}, on ${result.node}: ${shown(result.error)}`;
    case 'exhausted':
      return `${paint('yellow', '○ Stopped')}: ${result.message}`;
    case 'rejected':
      return `${paint('red', '○ Not run')}${line}${result.column ? `, column ${result.column}` : ''}: ${shown(result.message)}`;
    case 'internal-error':
      return `${paint('yellow', '○ Internal error')}: the run failed, not your solution. ${shown(result.message)}`;
  }
}

function timeline({ events }: LiveResult): string[] {
  const rows = events.map((event) => `${seconds(event.atMs).padStart(9)}  ${event.node} ${deedOf(event)}`);
  return ['Who led when:', ...cut(rows)];
}

function deedOf(event: LiveResult['events'][number]): string {
  if (event.kind === 'lead') return `leads with token ${event.token}`;
  return event.kind === 'stalled'
    ? `stands still for ${seconds(event.forMs)}, which counts as a pause`
    : deeds[event.kind];
}

function fenceLines({ refused }: LiveResult): string[] {
  if (refused.length === 0) return ['A fenced resource would have refused nothing.'];
  const rows = refused.map(
    ({ atMs, writes, node, token, greatest }) =>
      `${seconds(atMs).padStart(9)}  ${counted(writes, 'write')} by ${node} with token ${token}, because it had seen ${greatest}`,
  );
  return ['A fenced resource would have refused:', ...cut(rows)];
}

const cut = (rows: string[]): string[] =>
  rows.length > rowsMax ? [...rows.slice(0, rowsMax), `  … and ${rows.length - rowsMax} more; --json has all.`] : rows;
