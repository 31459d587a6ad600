/**
 * The routes of a level. Page processes answer them, so a save never waits for a game to be played. None rejects: each
 * refusal is JSON with a `message`, and our own failures are 503.
 */
import { z } from 'zod';
import { playLevel } from '#content/levels/play.ts';
import { lessonOf, playableLevelOf } from '#content/levels/texts.ts';
import type { Win } from '#contract/game/level.ts';
import { movesMax, movesSchema, type Position } from '#contract/game/steering.ts';
import { refused } from '#server/refusal.ts';
import { overLimit, type LimitName } from '#server/requests/limit/over-limit.ts';
import { json, turnAwayAsJson } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import { isActor, type Caller } from '#server/requests/session/caller.ts';
import { askForLevel, whyClosed, type AskedLevel } from './policy.ts';
import { keepWin } from './wins.ts';

/** A kata's slug and a level's number. */
export type LevelAddress = Record<'kata' | 'level', string>;

type Opened = AskedLevel & { accountId: string };

/** Answers with the level's `PlayableLevel`. */
export const answerLevel = (actor: Caller, address: LevelAddress): Promise<Response> =>
  ifOpen(actor, address, ({ set, level }) => json(200, playableLevelOf(set, level)));

/** Plays the moves for a browser whose worker fails, and answers with a `Steered`. It records nothing. */
export const answerPosition = takingMoves('positions', async ({ set, level }, moves) =>
  json(200, await playLevel(set, level, moves)),
);

/** Plays the moves again. If they win, it records them and answers with a `Win`; otherwise with 422. */
export const answerWin = takingMoves('wins', async ({ set, level, accountId }, moves) => {
  const played = await playLevel(set, level, moves);
  if (played.kind === 'unplayable') throw new Error(played.message);
  if (played.kind === 'impossible')
    return json(422, refused(`Move ${played.index + 1} isn’t possible in this level. Reload the page and play again.`));
  if (winningMove(played.position, level.goal) !== moves.length)
    return json(422, refused('A win must reach the goal with its last move, and these moves don’t.'));
  const best = await keepWin(accountId, set.kata, level.id, moves);
  return json(200, { moves: moves.length, best, lesson: lessonOf(set, level) } satisfies Win);
});

/** The move that reached the goal, from 1. */
function winningMove({ breaches, marks }: Position, goal: string): number | undefined {
  const breach = breaches.find(({ check }) => check === goal);
  return breach && marks[breach.marks.at(-1)!]!.move;
}

const bodySchema = z.object({ moves: movesSchema });

function takingMoves(limit: LimitName, answer: (opened: Opened, moves: string[]) => Promise<Response>) {
  return async (actor: Caller, address: LevelAddress, request: Request): Promise<Response> => {
    if (!isSameOrigin(request)) return json(403, refused('Moves can only be sent from this site.'));
    return ifOpen(actor, address, async (opened) => {
      const body = bodySchema.safeParse(await request.json().catch(() => undefined));
      if (!body.success) return json(400, refused(`Send a list of at most ${movesMax} moves.`));
      const tooMany = await overLimit(limit, opened.accountId);
      return tooMany ? json(429, tooMany) : answer(opened, body.data.moves);
    });
  };
}

async function ifOpen(
  actor: Caller,
  { kata, level }: LevelAddress,
  answer: (opened: Opened) => Response | Promise<Response>,
): Promise<Response> {
  if (!isActor(actor)) return turnAwayAsJson(actor);
  try {
    const asked = await askForLevel(actor, kata, level);
    if (asked === null) return json(404, refused('Level not found.'));
    if (asked.access.kind !== 'shown') return json(403, refused(whyClosed(kata, asked.access)));
    return await answer({ ...asked, accountId: actor.id });
  } catch (error) {
    console.error(`levels: ${kata} ${level} failed: ${error instanceof Error ? error.message : String(error)}`);
    return json(503, refused('Something went wrong on our side. Try again.'));
  }
}
