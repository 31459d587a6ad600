/** Words for the static checks of a submission. Nothing runs, so one event represents the source. */
import { fieldTable } from '#content/words/field-table.ts';
import type { KataWords } from '#content/words/kata-words.ts';
import { inLine } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { PartsReader } from '#content/words/tables.ts';
import { breach, type KataTelling } from '#content/words/telling.ts';
import type { Trace } from '#contract/verdict/trace.ts';

/** Whether the trace is the single event that a static check reports. */
export function isOfSource({ lanes, events }: Trace): boolean {
  const [event] = events;
  if (lanes || events.length !== 1 || event?.kind !== 'local') return false;
  return 'lines' in event.state || 'schema' in event.state;
}

const sourceTelling = ({ trace }: Scene): KataTelling => ({
  event: () => ({ action: 'The source is checked', outcome: '', label: [], brief: '' }),
  message: () => null,
  breach(_, index) {
    const { lines } = trace.events[index]!.state;
    if (lines === undefined) return breach('no valid table', 'no valid table');
    return breach(`${inLine(lines, 6)} lines`, `${inLine(lines, 6)} lines of code,`, 'must be under 30');
  },
});

const sourceState =
  ({ trace }: Scene): PartsReader =>
  (index) => ({
    parts: [
      {
        title: 'Submitted',
        columns: [''],
        rows: Object.entries(trace.events[index]!.state).map(([name, value]) => ({
          name,
          cells: [{ text: inLine(value, 400), broken: true }],
        })),
      },
    ],
    notes: [],
  });

export const sourceWords: KataWords = {
  laneNoun: 'Source',
  time: 'milliseconds',
  tell: sourceTelling,
  state: sourceState,
  table: (scene) => fieldTable(scene, 'Where'),
};
