/**
 * The worker's row, which shows an operator that it is alive, the state of its sandbox, its optional languages and
 * how much of the machine it gets.
 * Whether another worker takes over its jobs does not depend on it: each job has a heartbeat of its own.
 *
 * Each beat also keeps the table of languages that the site offers. A language outlives its worker's row, so that a
 * restart changes no page. Only a running worker that lacks the language withdraws it.
 */
import type { Language } from '#contract/language/languages.ts';
import { supply, type Wall } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';

export interface Heartbeat {
  /** Writes the row now. */
  beat(): Promise<void>;
  /** Sets what the row says from the next beat on. */
  describe(state: { warm: boolean; walls: Wall[] }): void;
  /** Deletes the row. */
  end(): Promise<void>;
}

export interface Offering {
  /** The optional languages that this worker has now. */
  languages(): readonly Language[];
  /** Whether there can be no other worker, as with the built-in database. */
  isAlone: boolean;
}

/** How long workers run without a language before they withdraw it: time for another machine to upgrade and restart. */
export const withdrawAfterSeconds = 600;

export function createHeartbeat(database: PrismaClient, id: string, { languages, isAlone }: Offering): Heartbeat {
  let state: { warm: boolean; walls: Wall[] } = { warm: false, walls: [] };
  return {
    describe(next) {
      state = next;
    },
    async beat() {
      const own = [...languages()];
      // Uses the database's clock, which is the same for all machines.
      await database.$executeRaw`
        with beaten as (
          insert into "Worker" (id, "startedAt", "seenAt", warm, walls, languages, "cpuShare")
          values (${id}::uuid, now(), now(), ${state.warm}, ${JSON.stringify(state.walls)}::jsonb, ${own}::text[],
            ${supply.share(performance.now())}::float8)
          on conflict (id) do update
            set "seenAt" = now(), warm = excluded.warm, walls = excluded.walls, languages = excluded.languages,
              "cpuShare" = excluded."cpuShare"
          returning "startedAt"
        ), offered as (
          insert into "AddedLanguage" (language, "seenAt") select unnest(${own}::text[]), now()
          on conflict (language) do update set "seenAt" = now()
        )
        delete from "AddedLanguage" using beaten
        where language <> all(${own}::text[])
          and (${isAlone} or greatest("seenAt", "startedAt") < now() - ${withdrawAfterSeconds}::int * interval '1s')`;
    },
    async end() {
      await database.worker.deleteMany({ where: { id } });
    },
  };
}
