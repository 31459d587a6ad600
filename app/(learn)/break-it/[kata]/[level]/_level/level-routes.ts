/** A level's routes, as the page calls them. */
import { z } from 'zod';
import { type PlayableLevel, playableLevelSchema, winSchema } from '#contract/game/level.ts';
import { steeredSchema } from '#contract/game/steering.ts';
import type { Engine } from '#ui/execution/steering/game.ts';
import { openSteering } from '#ui/runner/steering.ts';
import { lookingAhead } from './look-ahead.ts';

export interface LevelName {
  kata: string;
  number: number;
}

export type LevelAnswer<Value> =
  | { kind: 'answered'; value: Value }
  /** Sending the same again cannot help if it was `rejected`, but may if it `failed`. */
  | { kind: 'rejected' | 'failed'; message: string };

const timeoutMs = 20_000;
const refusalSchema = z.object({ message: z.string() });

/** Never rejects. */
async function ask<Value>(
  path: string,
  schema: z.ZodType<Value>,
  moves?: readonly string[],
): Promise<LevelAnswer<Value>> {
  const post = moves && {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ moves }),
  };
  try {
    const response = await fetch(`/api/levels/${path}`, { ...post, signal: AbortSignal.timeout(timeoutMs) });
    if (response.status === 401) return { kind: 'failed', message: 'You are signed out. Reload the page to sign in.' };
    const body: unknown = await response.json();
    if (response.ok) return { kind: 'answered', value: schema.parse(body) };
    return { kind: response.status === 422 ? 'rejected' : 'failed', ...refusalSchema.parse(body) };
  } catch {
    return { kind: 'failed', message: 'The server didn’t answer. Check your connection, then try again.' };
  }
}

export const fetchLevel = ({ kata, number }: LevelName) => ask(`${kata}/${number}`, playableLevelSchema);

export const sendWin = ({ kata, number }: LevelName, moves: readonly string[]) =>
  ask(`${kata}/${number}/wins`, winSchema, moves);

/** Plays in this browser. A level's program is ours, so once the worker fails in any way, the server plays instead. */
export function openLevel({ kata, number }: LevelName, { source, setup }: PlayableLevel): Engine {
  const steering = openSteering({ kata, language: 'javascript', source });
  const playHere = lookingAhead((moves) =>
    steering.play({ opening: { kind: 'level', setup }, moves }).catch(() => null),
  );
  let player: 'browser' | 'server' = 'browser';
  let isClosed = false;
  return {
    async play(moves) {
      if (player === 'browser') {
        const steered = await playHere(moves);
        if (steered && steered.kind !== 'unplayable') return steered;
        if (isClosed) return { kind: 'unplayable', message: 'The game is closed.' };
        player = 'server';
      }
      const answer = await ask(`${kata}/${number}/positions`, steeredSchema, moves);
      return answer.kind === 'answered' ? answer.value : { kind: 'unplayable', message: answer.message };
    },
    close() {
      isClosed = true;
      steering.close();
    },
  };
}
