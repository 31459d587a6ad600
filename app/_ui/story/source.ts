/** Rules about what is handed in, and not about what it does: nothing happens, and one event stands for the source. */
import { breach } from './breach.ts';
import type { KataTelling } from './kata-telling.ts';
import { inLine } from './reading.ts';
import type { Scene } from './scene.ts';
import type { PartsReader } from './state.ts';

export const sourceTelling = ({ trace }: Scene): KataTelling => ({
  event: () => ({ deed: 'The source is checked', outcome: '', label: [], brief: '' }),
  message: () => null,
  breach(_, index) {
    const { lines } = trace.events[index]!.state;
    if (lines === undefined) return breach('no valid table', 'no valid table');
    return breach(`${inLine(lines, 6)} lines`, `${inLine(lines, 6)} lines of code,`, 'must be under 30');
  },
});

export const sourceState =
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
