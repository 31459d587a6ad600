import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { type ExportedExecution, exportOf, writeExecution } from './execution-file.ts';

const execution: ExportedExecution = {
  kata: 'raft-election',
  invariant: 'single-leader-per-term',
  message: 'Node 0 and node 1 both led term 1 – “neither knew”.',
  suite: '0123456789ab',
  seed: 7301,
  schedule: [
    { kind: 'deliver', message: 3 },
    { kind: 'crash', nodes: [1, 2] },
  ],
  causes: [0, 1],
  violatedAt: 1,
  shrunkFrom: 400,
  trace: {
    nodes: 2,
    ids: [26, 3],
    groups: [{ name: 'shard', nodes: [0, 1] }],
    clocks: [
      { offsetMs: 0, rate: 1 },
      { offsetMs: 5, rate: 1.1 },
    ],
    scene: 'Two nodes lose touch',
    cuts: [{ from: 0, to: 1, since: 4 }],
    events: [
      { at: 0, node: 0, kind: 'start', state: { votedFor: null }, timers: [12], console: 'up\n' },
      {
        at: 4.5,
        node: 1,
        kind: 'timer',
        state: { state: 'Leader\u2028' },
        sent: [{ id: 0, from: 1, to: 0, arrives: [] }],
      },
    ],
  },
};
const text = writeExecution(execution);
const envelope = { format: 'quorum-dojo-execution', version: 1 };

describe('an exported execution', () => {
  it('an exported execution reads back unchanged', () => {
    expect(JSON.parse(text)).toEqual({ ...envelope, ...execution });
  });

  it('an export keeps the state of a payment whose key is __proto__', () => {
    const file = text.replace('"votedFor":null', '"__proto__":"in_progress"');
    expect(writeExecution(JSON.parse(file))).toBe(file);
  });

  it('an export has one line per event and per decision', () => {
    const lines = text.split('\n');
    expect(lines.filter((line) => /"at":/.test(line))).toHaveLength(2);
    expect(lines).toContain('    {"kind":"deliver","message":3},');
    expect(lines[1]).toBe('  "format": "quorum-dojo-execution",');
  });

  it('an export has none of the learner’s variables or lines', () => {
    const own: Partial<TraceEvent> = { variables: [['secret', 0]], lines: [{ line: 7 }] };
    const events = execution.trace.events.map((event) => ({ ...event, ...own }));
    const trace = { ...execution.trace, events, values: ['"mine"'] };
    const counterexample = { seed: 1, schedule: [], causes: [], violatedAt: 1, shrunkFrom: 2, trace };
    const violation = { invariant: 'a', message: '', bonus: false, counterexample };
    expect(exportOf({ kind: 'violation', violation }, execution)!.trace).toEqual(execution.trace);
    expect(exportOf({ kind: 'crash', error: '', counterexample }, execution)!.trace).toEqual(execution.trace);
  });

  it('an export can hold a crash or a pass', () => {
    const { invariant: _, ...thrown } = execution;
    const passed: ExportedExecution = {
      kata: 'raft-election',
      suite: '0123456789ab',
      causes: [],
      trace: execution.trace,
    };
    for (const other of [thrown, passed]) expect(JSON.parse(writeExecution(other))).toEqual({ ...envelope, ...other });
  });
});
