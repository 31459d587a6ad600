/** Each way of shrinking a counterexample preserves the part that matters. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { Player } from '../play/player.ts';
import { toldOf } from '../play/told.ts';
import { directedClusters } from './directed-clusters.ts';
import { oneNodesView } from './one-nodes-view.ts';
import type { RaftSchedule } from './schedule.ts';
import { laterStart, shorterSchedules } from './shorter.ts';
import { smallerSchedules } from './smaller.ts';

const programOf = (solution: string) =>
  inProcessProgram(readFileSync(join(import.meta.dirname, `../../solutions/${solution}.ts`), 'utf8'));
const withTimers = programOf('class-with-fields');

const play = (schedule: RaftSchedule, program = withTimers) => {
  const player = new Player([]);
  const { happened, written } = player.play(schedule, subjectOf(program), silent);
  return { happened, written: written() };
};
const three = directedClusters.find(({ world }) => world.ids.length === 3) as RaftSchedule;
const atMost = (until: number) => ({ ...three, world: { ...three.world, endAt: until }, liveness: null });

test('reducing a cluster to one node’s view keeps that node’s events, times and states', () => {
  const { happened, written } = play(atMost(900));
  for (const node of [0, 1, 2]) {
    const seen = happened.filter((turn) => turn.node.index === node);
    const alone = play(oneNodesView(written, happened, node, 900)).happened;
    const gist = (turns: typeof happened) =>
      turns.map(({ at, kind, term, vote, role }) => [at, kind, term, vote, role]);
    expect(gist(alone)).toEqual(gist(seen));
    expect(alone.length).toBeLessThan(happened.length);
  }
});

test('cutting off a schedule’s start keeps the term, clears votes, and rebases times and messages', () => {
  const { happened, written } = play(atMost(900));
  const win = happened.findIndex(({ wins }) => wins);
  expect(win).toBeGreaterThan(0);
  const { world } = laterStart(written, happened, win);
  const { at, term } = happened[win]!;
  expect(world.endAt).toBeCloseTo(written.world.endAt - at);
  expect(Math.max(...world.disks.map((disk) => disk?.term ?? 0))).toBe(term);
  for (const disk of world.disks) expect(disk?.vote ?? -1).toBe(-1);
  const links = new Set((world.fates ?? []).map(({ from, to }) => `${from} ${to}`));
  for (const link of links) {
    const numbers = (world.fates ?? []).filter(({ from, to }) => `${from} ${to}` === link).map(({ nth }) => nth);
    expect(Math.min(...numbers)).toBe(0);
  }
});

test('a counterexample omits idle timers and everything after the violation', () => {
  const { happened } = play(atMost(900), programOf('ticker'));
  const win = happened.findIndex(({ wins }) => wins);
  const told = toldOf(happened, [win]);
  expect(told.at(-1)).toBe(win);
  expect(told.length).toBeLessThan(win / 3);
  const left = happened.filter((_, index) => index < win && !told.includes(index));
  for (const { kind, sent } of left) expect([kind, sent.length]).toEqual(['timer', 0]);
  const idle = left[0]!.event;
  expect(toldOf(happened, [idle, win])).toContain(idle);
});

test('the shrinker offers only playable schedules, and the same ones each time', () => {
  const { happened, written } = play(atMost(600));
  const broken = { happened, event: happened.length - 1, liveness: false, fates: written.world.fates ?? [] };
  const offered = () => [...smallerSchedules(written, broken), ...shorterSchedules(written, broken)];
  const candidates = offered();
  expect(candidates.length).toBeGreaterThan(50);
  for (const candidate of candidates) {
    const { ids, disks, faults, drawsOf } = candidate.world;
    expect(disks).toHaveLength(ids.length);
    if (drawsOf) expect(new Set(drawsOf).size).toBe(ids.length);
    for (const { node } of faults) expect(node).toBeLessThan(ids.length);
    play(candidate);
  }
  expect(offered()).toEqual(candidates);
});
