import { describe, expect, it } from 'vitest';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { causality, relationsTo } from '../story/happened-before.ts';
import type { ExportedExecution } from './execution-file.ts';
import { writeShiviz } from './shiviz.ts';

interface Entry {
  event: string;
  host: string;
  clock: Record<string, number>;
}

/**
 * Reads a log as ShiViz does when a file is opened: the first two lines are expressions, and each has to match whole
 * lines.
 */
function parse(log: string): Entry[] {
  const [parser, delimiter, ...lines] = log.split('\n');
  const [before, after] = lines
    .join('\n')
    .trim()
    .split(new RegExp(`^${delimiter}$`.replace(/\?<\w+>/g, '?:'), 'm'));
  expect(before).toBe('');
  return [...after!.matchAll(new RegExp(`^${parser}$`, 'gm'))].map(({ groups }) => ({
    event: groups!.event!,
    host: groups!.host!,
    clock: JSON.parse(groups!.clock!) as Record<string, number>,
  }));
}

const executionOf = (trace: Trace): ExportedExecution => ({
  kata: 'raft-election',
  invariant: 'single-leader-per-term',
  message: '',
  suite: '',
  seed: 7,
  schedule: [],
  causes: [],
  violatedAt: 0,
  shrunkFrom: 0,
  trace,
});

const happenedBefore = (a: Entry, b: Entry) => a !== b && (b.clock[a.host] ?? 0) >= a.clock[a.host]!;
const state = {};
const message = (id: number, from: number, to: number) => ({ id, from, to, type: 'RequestVote' });

const trace: Trace = {
  nodes: 3,
  events: [
    { at: 0, node: 0, kind: 'timer', state, sent: [message(0, 0, 1), message(1, 0, 2)] },
    { at: 1, node: 2, kind: 'local', state },
    { at: 2, node: 1, kind: 'receive', message: message(0, 0, 1), state, sent: [message(2, 1, 0)] },
    { at: 3, node: 2, kind: 'drop', message: message(1, 0, 2), state },
    { at: 4, node: 2, kind: 'local', state },
    { at: 5, node: 0, kind: 'receive', message: message(2, 1, 0), state },
  ],
};

it('a ShiViz log says where it omits events', () => {
  const entries = parse(writeShiviz(executionOf({ ...trace, omitted: [{ before: 2, events: 4910 }] })));
  expect(entries[2]!.event).toMatch(/; after 4,910 more events$/);
});

describe('a log for ShiViz', () => {
  const entries = parse(writeShiviz(executionOf(trace)));

  it('a ShiViz log holds every event with its host', () => {
    expect(entries.map(({ host }) => host)).toEqual(['Node-0', 'Node-2', 'Node-1', 'Network', 'Node-2', 'Node-0']);
    expect(entries[2]!.event).toMatch(/^2 ms: Receives .*RequestVote/);
  });

  it('a ShiViz log has the same causal order as the diagram', () => {
    const direct = causality(trace);
    entries.forEach((b, j) => {
      const relations = relationsTo(direct, j);
      entries.forEach((a, i) => {
        if (relations[i]) expect(happenedBefore(a, b), `${i} before ${j}`).toBe(relations[i] === 'past');
      });
    });
  });

  it('a ShiViz log shows a lost message, and no node learns of it', () => {
    expect(entries[3]!.clock).toEqual({ 'Node-0': 1, Network: 1 });
    expect(entries[4]!.clock).toEqual({ 'Node-2': 2 });
  });

  it('a ShiViz log counts each host’s events from 1 without a gap', () => {
    const counts = new Map<string, number>();
    for (const { host, clock } of entries) {
      counts.set(host, (counts.get(host) ?? 0) + 1);
      expect(clock[host]).toBe(counts.get(host));
    }
  });

  it('a pasted log reads the same with ShiViz’s default expression', () => {
    const pasted = [...writeShiviz(executionOf(trace)).matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/g)];
    expect(pasted.map(({ groups }) => groups!.event)).toEqual(entries.map(({ event }) => event));
  });

  it('a ShiViz log survives any text or lane name from a submission', () => {
    const says = (type: string, node: number): TraceEvent => ({
      at: 0,
      node,
      kind: 'receive',
      message: { id: node, from: 0, to: node, type },
      state: { 'a {': '}\n{"x":1}' },
    });
    const lanes = ['constructor', '__proto__', 'A {"A":1}', 'A\n{"A":1}', '', '=== x ==='];
    const texts = ['x {"y":1}\nNode-0 {"Node-0":9}', '\r\n=== x ===\r', '\u2028{', '\u0000}', '"', '=== x ==='];
    const hostile = parse(writeShiviz(executionOf({ nodes: 6, lanes, events: texts.map(says) })));
    expect(hostile).toHaveLength(6);
    expect(new Set(hostile.map(({ host }) => host)).size).toBe(6);
    for (const { host, clock } of hostile) expect(clock).toEqual({ [host]: 1 });
  });
});
