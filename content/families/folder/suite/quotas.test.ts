// @slow
/** Which stages a failure earns, on the register in the sandbox. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { earnedStages } from '#content/course/shares.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { stepsPassed } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import type { Suite } from '../kit.d.ts';
import { answered } from './kit/checks.ts';
import { described, toy } from './testing/toy.ts';

const kata = 'quorum-register';
const { solutions, mutants } = parseFolder(readFolder(join(import.meta.dirname, '../../../katas', kata)));
const loneNodeWaits = mutants.find(({ name }) => name === 'lone-node-waits')!.source;

const graded = (source: string) => judge.grade({ kata, language: 'typescript', source, seed: 1 });
const earnedBy = (verdict: Verdict): string[] => stagesOf(verdict).flatMap(({ id, earns }) => (earns ? [id] : []));

const answersNull = `export class Node {
  constructor(env) { this.env = env; }
  read(request) { this.env.reply(request, null); }
  write(request) { this.env.reply(request, null); }
  receive() {}
}`;

/** It has no quorum: it repeats its copy to everyone, and answers after two seconds. */
const sleeper = `export class Node {
  constructor(env) {
    this.env = env;
    this.copy = env.disk.load() ?? { value: null, counter: 0, tie: 0 };
  }
  read(request) {
    this.gossip(4, () => {
      const { value } = this.copy;
      this.gossip(4, () => this.env.reply(request, value));
    });
  }
  write(request, value) {
    this.gossip(4, () => {
      this.keep({ value, counter: this.copy.counter + 1, tie: request });
      this.gossip(4, () => this.env.reply(request, null));
    });
  }
  receive(from, { copy, asks }) {
    this.keep(copy);
    if (asks) this.env.send(from, { copy: this.copy });
  }
  gossip(times, then) {
    for (const peer of this.env.peers) this.env.send(peer, { copy: this.copy, asks: true });
    this.env.setTimer(250, () => (times > 1 ? this.gossip(times - 1, then) : then()));
  }
  keep(copy) {
    if ((copy.counter - this.copy.counter || copy.tie - this.copy.tie) > 0) this.env.disk.save((this.copy = copy));
  }
}`;

test('a subtle bug earns all but the last stage, while its outcomes and steps stay strict', async () => {
  const verdict = await graded(loneNodeWaits);
  expect(earnedBy(verdict)).toEqual(['calm', 'reordering', 'duplicates', 'loss', 'crashes']);
  expect(earnedStages(kata, stagesOf(verdict))).toBe(5);
  expect(stagesOf(verdict)[0]!.outcome).toBe('broken');
  expect(stepsPassed(verdict)?.passed).toBe(0);
});

test.for([
  ['Python', '', 'skipped-write-back.py', '(len(environment.peers) + 1) // 2', 'max(1, len(environment.peers) // 2)'],
  ['Go', ' @go', 'rounds.go', '> (len(n.env.Peers())+1)/2', '> len(n.env.Peers())/2'],
] as const)('in %s too, taking half for a majority costs only the last stage%s', async ([, , name, right, wrong]) => {
  const { language, source } = solutions.find(({ file }) => file === name)!;
  const verdict = await judge.grade({ kata, language, source: source.replace(right, wrong), seed: 1 });
  expect(stagesOf(verdict)[1]!.outcome).not.toBe('held');
  expect(earnedBy(verdict)).toHaveLength(5);
});

test('a program that only answers earns nothing', async () => {
  expect(stagesOf(await graded(answersNull)).map(({ earns }) => earns)).toEqual(Array(6).fill(false));
});

test.each([
  ['never answers', '', [false, false, false]],
  ['answers, except on a lone node', 'if (this.env.peers.length > 0) this.env.reply(request, 0);', [true, true, false]],
])('where few requests need an answer, the others do not count for a program that %s', (_, body, earns) => {
  const description = described({
    operations: { get: { reply: 'integer' }, put: {} },
    faults: ['reordering', 'duplicates'],
  });
  const request: Suite['request'] = ({ random }) => ({ operation: random.chance(0.02) ? 'get' : 'put' });
  const source = `export class Node {
    constructor(env) { this.env = env; }
    get(request) { ${body} }
    put() {}
    receive() {}
  }`;
  const { stages } = toy(description, source, { request, eventually: { fine: answered } }).verdict(500);
  expect(stages![0]!.outcome).toBe('broken');
  expect(stages!.map((stage) => stage.earns)).toEqual(earns);
});

test('a program that sleeps in place of a quorum loses the stage of lost messages', async () => {
  expect(earnedBy(await graded(sleeper))).toEqual(['calm', 'reordering', 'duplicates']);
});

test('a pass earns every stage', async () => {
  const { source } = solutions.find(({ file }) => file === 'two-phases.ts')!;
  const verdict = await judge.grade({ kata, language: 'typescript', source, seed: 1, schedules: 40 });
  expect(earnedBy(verdict)).toHaveLength(6);
});

test('a replay says nothing about stages', async () => {
  const { invariant, counterexample } = leadOf(await graded(loneNodeWaits))!;
  const replay = { invariant, seed: counterexample.seed, schedule: counterexample.schedule };
  const again = await judge.grade({ kata, language: 'typescript', source: loneNodeWaits, seed: 1, replay });
  expect([again.kind, stagesOf(again)]).toEqual(['failed', []]);
});
