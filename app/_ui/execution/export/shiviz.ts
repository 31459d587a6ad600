/**
 * Writes an execution as a log for ShiViz (github.com/DistributedClocks/shiviz). The first line is the expression that
 * parses the log, and the second is the delimiter between executions. Each event follows as two lines: its text, then
 * its host and vector clock. ShiViz expects this order by default, so the log can also be pasted.
 */
import { ofKata } from '#content/find-words.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { gapInWords } from '../story/gaps.ts';
import { momentOf, namesOf } from '../story/names.ts';
import { tellingOf } from '../story/telling.ts';
import type { ExportedExecution } from './execution-file.ts';
import { inOneLine } from './in-one-line.ts';
import { vectorClocks } from './vector-clocks.ts';

const parser = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;
const delimiter = '=== (?<trace>.*) ===';

export function writeShiviz(execution: ExportedExecution): string {
  const marked = ofKata(execution.kata, execution);
  const { kata, invariant: rule, seed, trace } = marked;
  const hosts = hostNames(trace);
  const lineOf = lineIn(marked);
  const events = vectorClocks(trace).map(({ host, clock }, index) => {
    const known = clock.flatMap((time, other) => (time > 0 ? [`${JSON.stringify(hosts[other])}:${time}`] : []));
    return `${lineOf(index)}\n${hosts[host]} {${known.join(',')}}`;
  });
  const label = inOneLine([kata, rule, seed !== undefined && `seed ${seed}`].filter(Boolean).join(', '));
  return `${parser}\n${delimiter}\n=== ${label} ===\n${events.join('\n')}\n`;
}

/** "168 ms: Receives RequestVote from node 0; adopts term 1, votes for node 0", plus any events omitted before it. */
function lineIn({ trace, causes, violatedAt, invariant: rule }: ExportedExecution): (index: number) => string {
  const telling = tellingOf(trace, { causes, violatedAt, rule });
  const left = new Map(trace.omitted?.map((gap) => [gap.before, `after ${gapInWords(gap)}`]));
  return (index) => {
    const { action, outcome } = telling.event(index);
    return inOneLine(`${momentOf(trace, index)}: ${[action, outcome, left.get(index)].filter(Boolean).join('; ')}`);
  };
}

/** Unique names without spaces, at which ShiViz would end them: "Node-0", "Request-A", "Network". */
function hostNames(trace: Trace): string[] {
  const { head } = namesOf(trace);
  const names: string[] = [];
  for (let lane = 0; lane <= trace.nodes; lane++) {
    const said = lane === trace.nodes ? 'Network' : head(lane).replace(/[^\p{L}\p{N}]+/gu, '-');
    // The capital avoids clashes with the members of every JavaScript object, such as `constructor`.
    let name = said.charAt(0).toUpperCase() + said.slice(1);
    while (name === '' || names.includes(name)) name += `-${lane}`;
    names.push(name);
  }
  return names;
}
