// @slow
/** Python and Go as learners write them, through the real judge: unusual but right programs, and mistakes. */
import { describe, expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'raft-log';
const timeout = { timeout: 300_000 };

interface Cases {
  /** One program has them all, because each verdict costs seconds. */
  habits: Edit[];
  /** The first edit's line is to blame. */
  crashes: [mistake: string, error: RegExp, edit: [string, string], ...further: Edit[]][];
  violations: [rule: string, edit: Edit][];
}

function testCasesIn(language: 'python' | 'go', { habits, crashes, violations }: Cases): void {
  const requestFor = (edits: readonly Edit[]) => {
    const source = applied(edits, solutionsOf(kata, language)[0]!.source);
    return { kata, language, source, seed: 1, schedules: byDepth(20, 200) };
  };

  test('a right replica with odd habits passes, and a run shows what it prints', timeout, async () => {
    expect(await judge.grade(requestFor(habits))).toMatchObject({ kind: 'passed' });
    expect(await judge.run(requestFor(habits))).toMatchObject({ console: expect.stringContaining('leads 2') });
  });

  for (const [mistake, error, ...edits] of byDepth(crashes.slice(0, 1), crashes))
    test(`a replica that ${mistake} crashes on that line`, timeout, async () => {
      const request = requestFor(edits);
      const line = request.source.split('\n').findIndex((text) => text.includes(edits[0][1])) + 1;
      expect(await judge.grade(request)).toMatchObject({ kind: 'crashed', error: expect.stringMatching(error), line });
    });

  test.each(violations)('a replica that breaks %s gets that verdict @full', timeout, async (invariant, edit) => {
    expect(violationsOf(await judge.grade(requestFor([edit])))[0]).toMatchObject({ invariant });
  });
}

describe('in Python', () => {
  const above = (...lines: string[]): Edit => ['class Replica:', [...lines, 'class Replica:']];

  testCasesIn('python', {
    habits: [
      above(
        'from dataclasses import dataclass',
        'from enum import StrEnum',
        'class Role(StrEnum):',
        '    LEADER = "Leader"',
        'class Proposed(Entry):',
        '    note = "mine"',
        '@dataclass(init=False)',
      ),
      [
        'def follow(',
        ['known: int = 0', '@property', 'def commit_index(self):', '    return self.known', 'def follow('],
      ],
      ['self.commit_index = 0', ['self.log = saved.log[:]', 'saved.log.clear()']],
      ['self.commit_index = max', 'self.known = max'],
      ['self.commit_index = on', 'self.known = on'],
      ['self.state = "Leader"', ['self.state = Role.LEADER', 'print("leads", term)']],
      ['append(Entry(', 'append(Proposed('],
      ['self.environment.send(peer, request)', ['self.environment.send(message=request, to=peer)', 'entries.clear()']],
      ['if success else 0)', ['if success else 0)', 'message.entries.clear()']],
      ['self.current_term, self.log))', 'self.current_term, tuple(self.log)))'],
    ],
    crashes: [
      ['swaps a reply’s fields', /success is \d, not a bool/, ['success, index))', 'index, success))']],
      ['reads beyond its log', /IndexError/, ['self.term_at(on_majority)', 'self.log[on_majority].term']],
      ['sends a dict', /not a dict/, ['(peer, request)', '(peer, {"term": 1})']],
      ['sets a timer', /set_timer/, ['self.follow(term)', 'self.environment.set_timer(5, self.tick)']],
      [
        'saves a class of its own',
        /your own class/,
        ['Persistent(self.current_term, self.log)', 'type("Persistent", (), {})()'],
      ],
    ],
    violations: [
      ['state-well-formed', ['= saved.log', '= [None, *saved.log]']],
      ['no-flood', ['self.hear(sender, message)', ['self.hear(sender, message)', 'self.tick()']]],
    ],
  });
});

describe('in Go @go @full', () => {
  const importing = (name: string): Edit => ['"slices"', ['"slices"', `"${name}"`]];

  testCasesIn('go', {
    habits: [
      importing('sync'),
      ['type Replica struct {', ['type Replica struct {', 'sync.Mutex']],
      ['raftlog.Env) raftlog.Replica', 'raftlog.Env) *Replica'],
      ['raftlog.Status {', ['raftlog.Status {', 'r.Lock()', 'defer r.Unlock()']],
      ['r.hear(from, m)', 'go func() { r.Lock(); defer r.Unlock(); r.hear(from, m) }()'],
      [
        ['_, peer := range r.env.Peers() {', '\tprevious'],
        ['peer := range r.nextIndex {', '\tprevious'],
      ],
      ['r.env.Send(peer, ', 'go r.env.Send(peer, &'],
      ['r.Log[previous:min(previous+2, len(r.Log))]', 'slices.Concat(r.Log[previous:min(previous+2, len(r.Log))])'],
      ['r.store(m)', ['r.store(m)', 'clear(m.Entries)']],
      ['r.Follow(term)', ['r.Follow(term)', 'println("leads", term)']],
    ],
    crashes: [
      [
        'sets a timer',
        /no time passes/,
        ['r.Follow(term)', 'time.AfterFunc(time.Second, func() {})'],
        importing('time'),
      ],
      ['sleeps', /Lead is blocked \(sleep\)/, ['r.Follow(term)', 'time.Sleep(time.Second)'], importing('time')],
      ['slices beyond its log', /out of range/, ['min(previous+2, len(r.Log))', 'previous+99']],
      ['sends to itself', /own id/, ['Send(from,', 'Send(r.env.ID(),']],
    ],
    violations: [
      [
        'saved-before-acknowledging',
        [
          ['> 0 {', '\tr.env.Save'],
          ['> 0 {', '\tgo r.env.Save'],
        ],
      ],
      ['no-flood', ['r.hear(from, m)', ['r.hear(from, m)', 'r.Tick()']]],
    ],
  });
});
