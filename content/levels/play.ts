/** Plays a level on the server. Its program is ours and only the moves are the player's, so it needs no sandbox. */
import { compileFunction } from 'node:vm';
import type { Steered } from '#contract/game/steering.ts';
import type { Program } from '#contract/judge/judge-session.ts';
import { steered } from '#grader/kit/world/steering.ts';
import type { Level, LevelSet } from './level.ts';
import { wrongProgram } from './texts.ts';

export async function playLevel(set: LevelSet, level: Level, moves: readonly string[]): Promise<Steered> {
  const opening = { kind: 'level', setup: level.setup } as const;
  const steps = steered(set.steer, programOf(wrongProgram(set, level)), { opening, moves });
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    await new Promise((resolve) => setImmediate(resolve));
  }
}

const onlyExport = /^export (?=(?:class|async function) (\w+))/m;

/** A level's program gets chance and time from its environment, so there is nothing to reseed. */
function programOf(source: string): Program {
  const body = `'use strict';${source.replace(onlyExport, '')}\nreturn { ${onlyExport.exec(source)![1]} };`;
  return {
    promising: source.includes('async '),
    instantiate: compileFunction(body) as Program['instantiate'],
    handOver: (value) => value,
    Error,
    describe: (thrown) => ({ error: String(thrown) }),
    locate: () => undefined,
    listen() {},
    printed: () => '',
    reseed() {},
  };
}
