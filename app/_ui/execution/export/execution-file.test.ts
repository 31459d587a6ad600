import { describe, expect, it } from 'vitest';
import { type ExportedExecution, writeExecution } from './execution-file.ts';
import { readExecution } from './testing/read-execution.ts';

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
const changed = (change: object) => JSON.stringify({ ...JSON.parse(text), ...change });
const reasonFor = (file: Uint8Array | string) => {
  const read = readExecution(file);
  return read.kind === 'refused' ? read.reason : 'read';
};

describe('an exported execution', () => {
  it('an exported execution reads back unchanged, with every optional field', () => {
    expect(readExecution(text)).toEqual({ kind: 'read', execution });
  });

  it('an export keeps the state of a payment whose key is __proto__', () => {
    const file = text.replace('"votedFor":null', '"__proto__":"in_progress"');
    const read = readExecution(file);
    expect(read.kind === 'read' && writeExecution(read.execution)).toBe(file);
  });

  it('an export has one line per event and per decision', () => {
    const lines = text.split('\n');
    expect(lines.filter((line) => /"at":/.test(line))).toHaveLength(2);
    expect(lines).toContain('    {"kind":"deliver","message":3},');
    expect(lines[1]).toBe('  "format": "quorum-dojo-execution",');
  });

  it('an export can hold a crash or a pass', () => {
    const { invariant: _, ...thrown } = execution;
    const passed: ExportedExecution = {
      kata: 'raft-election',
      suite: '0123456789ab',
      causes: [],
      trace: execution.trace,
    };
    for (const other of [thrown, passed])
      expect(readExecution(writeExecution(other))).toEqual({ kind: 'read', execution: other });
  });

  it('an export reads back in UTF-8 or UTF-16, with Windows line endings', () => {
    const windows = text.replaceAll('\n', '\r\n');
    const utf16 = Buffer.from(windows, 'utf16le');
    const files = {
      'UTF-8': Buffer.from(windows),
      'UTF-8 with a byte order mark': Buffer.from(`\ufeff${windows}`),
      'UTF-16': Buffer.from(`\ufeff${windows}`, 'utf16le'),
      'UTF-16 without a mark': utf16,
      'UTF-16, big-endian': Buffer.from(`\ufeff${windows}`, 'utf16le').swap16(),
      'UTF-16, big-endian, without a mark': Buffer.from(utf16).swap16(),
    };
    for (const [name, bytes] of Object.entries(files))
      expect(readExecution(new Uint8Array(bytes)), name).toEqual({ kind: 'read', execution });
    expect(readExecution(`\ufeff${text}`)).toEqual({ kind: 'read', execution });
  });
});

describe('a file that is not an execution', () => {
  it.each([
    ['cut off anywhere', text.slice(0, 700), 'This file is truncated. Export or copy it again.'],
    ['cut off after a brace', text.slice(0, text.indexOf('},') + 1), /truncated/],
    ['empty', ' \n', 'This file is empty.'],
    ['another text', 'ms,node\n1,2', 'This file is not JSON.'],
    [
      'other JSON',
      '{"format":"har","version":1}',
      'This file is not an execution: its format is not “quorum-dojo-execution”.',
    ],
    ['no object at all', 'null', /not an execution/],
    [
      'a newer version',
      changed({ version: 2, trace: 'in Morse' }),
      /newer Quorum Dojo, in version 2 .* reads version 1\.$/,
    ],
    [
      'a break after its end',
      changed({ violatedAt: 9 }),
      'This file is damaged at violatedAt: there is no event 9: the trace has 2.',
    ],
    ['a figure as text', changed({ seed: 'x' }), /^This file is damaged at seed: /],
    [
      'a node too many',
      changed({ trace: { ...execution.trace, nodes: 1 } }),
      /damaged at trace\.events\[1\]\.node: there is no node 1/,
    ],
  ])('the reader explains why it refuses a bad file (%s)', (_, file, reason) => {
    expect(reasonFor(file)).toEqual(typeof reason === 'string' ? reason : expect.stringMatching(reason));
  });

  it('the reader refuses a file in a legacy encoding', () => {
    expect(reasonFor(Buffer.from('{"message":"é"}', 'latin1'))).toBe('This file is not UTF-8 or UTF-16 text.');
  });
});
