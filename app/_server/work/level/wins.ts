/** Stores wins and reads them back. Nothing here checks a policy. */
import type { KataScores } from '#content/standing/level-scores.ts';
import { now } from '#domain/clock.ts';
import type { Win } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { levelScores } from '../standing/scores.ts';

/**
 * Keeps a confirmed win unless an earlier one is as short, and returns the fewest moves so far. It is one statement, so
 * wins may arrive at once or twice.
 */
export async function keepWin(accountId: string, kata: string, level: string, moves: string[]): Promise<number> {
  const at = now();
  const [{ moveCount }] = await database().$queryRaw<[Pick<Win, 'moveCount'>]>`
    insert into "Win" as kept ("accountId", kata, level, moves, "moveCount", "wonAt", "firstWonAt")
    values (${accountId}::uuid, ${kata}, ${level}, ${moves}::text[], ${moves.length}, ${at}, ${at})
    on conflict ("accountId", kata, level) do update set
      moves = case when excluded."moveCount" < kept."moveCount" then excluded.moves else kept.moves end,
      "wonAt" = case when excluded."moveCount" < kept."moveCount" then excluded."wonAt" else kept."wonAt" end,
      "moveCount" = least(excluded."moveCount", kept."moveCount"),
      "firstWonAt" = least(excluded."firstWonAt", kept."firstWonAt")
    returning "moveCount"`;
  return moveCount;
}

/** Each account's score on every current level, from one query. */
export async function listScores(ids: readonly string[]): Promise<Map<string, KataScores[]>> {
  const wins = await database().$select<Pick<Win, 'accountId' | 'kata' | 'level' | 'moveCount'>[]>`
    select "accountId", kata, level, "moveCount" from "Win" where "accountId" = any(${ids}::uuid[])`;
  const byAccount = Map.groupBy(wins, ({ accountId }) => accountId);
  return new Map(ids.map((id) => [id, levelScores(byAccount.get(id) ?? [])]));
}

export const selectScores = async ({ id }: { id: string }): Promise<KataScores[]> => (await listScores([id])).get(id)!;
