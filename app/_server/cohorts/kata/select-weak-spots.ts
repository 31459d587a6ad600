/** Reads which mutants the judge may miss in an own kata. Their names give bugs away, so only its staff may see them. */
import { z } from 'zod';
import { weakSpotSchema } from '#contract/folder/task.ts';
import { database } from '#server/database.ts';
import type { ManagedKata } from './select-managed.ts';

const weakVersionSchema = z.object({ version: z.int(), weakSpots: z.array(weakSpotSchema) });
export type WeakVersion = z.infer<typeof weakVersionSchema>;

/** Lists the versions in use that have any, newest first. An earlier contract's version is in use while an attempt is open. */
export async function listWeakVersions({ slug, version }: ManagedKata): Promise<WeakVersion[]> {
  const rows = await database().$queryRaw`
    select number as version, "weakSpots" from "KataVersion" v
    where kata = ${slug} and "weakSpots" <> '[]'
      and not exists (select from "KataVersion" where kata = v.kata and contract = v.contract and number > v.number)
      and (number = ${version}::int
        or exists (select from "Attempt" where kata = v.kata and contract = v.contract and "endedAt" is null))
    order by number desc`;
  return z.array(weakVersionSchema).parse(rows);
}
