/** Plays a few lines of a handler on a store, and returns what a learner would see. */
import { wordsOf } from '#content/find-words.ts';
import { traceSchema } from '#contract/verdict/trace.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { tableOf } from '#ops/commands/grade/counterexample-text.ts';
import { painter } from '#ops/commands/grade/paint.ts';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';
import { legendOf } from '#ui/execution/diagram/layout/legend.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';
import { stateReaderOf } from '#ui/execution/story/state.ts';
import { playSchedule } from '../../world/play/play.ts';
import { at0, request, type Trouble } from '../../world/schedule.ts';
import type { Store } from '../../world/store.ts';
import { traceOf } from '../../world/trace/trace.ts';

export async function shown(store: Store, lines: string, ...troubles: Trouble[]) {
  const source = `export async function handlePayment(_, { redis, table, charges, now, sleep }) { ${lines} }`;
  const schedule = { requests: [request(at0)], troubles, turns: [] };
  const history = await inTime(playSchedule(store, schedule, subjectOf(inProcessProgram(source)), silent));
  const trace = traceSchema.parse(traceOf(history));
  const last = trace.events.length - 1;
  const layout = layoutSpaceTime(trace, { size: 'full', width: 800 });
  const { parts, notes } = stateReaderOf(trace, {})(last);
  const { rows } = wordsOf(trace).table(sceneOf(trace));
  return {
    calls: rows.map(({ cells }) =>
      cells
        .slice(2)
        .flatMap(({ text, below }) => (below ? [text, below] : text))
        .join(' | '),
    ),
    labels: layout.labels.map(({ text }) => text.join(' ')),
    strokes: layout.lanes[1]!.records.map(({ look }) => look),
    legend: legendOf(layout, 800).entries.map(({ text }) => text),
    /** The store's tables at the end. */
    held: parts.slice(1, -1).flatMap((part) => part.rows.map(({ name, cells }) => `${name}: ${cells[1]!.text}`)),
    notes,
    terminal: tableOf(
      { trace, causes: [], violatedAt: last, seed: 1, schedule: [], shrunkFrom: 1 },
      painter(false),
    ).join('\n'),
  };
}
