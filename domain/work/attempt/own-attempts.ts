/** A viewer's own attempts. A row shows none of the work, so hidings do not apply to it. */
import { isUuid } from '#domain/uuid.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import type { Viewer } from '../access/reader.ts';
import { attemptColumns } from '../access/visibility.ts';

/** Highest number first. */
export const listOwnAttempts = (viewer: Viewer, kata: string): Promise<readonly Attempt[]> =>
  viewer.remember(
    `attempts at ${kata}`,
    () => viewer.select`
      select ${attemptColumns} from "Attempt" where "accountId" = ${viewer.id}::uuid and kata = ${kata}
      order by number desc`,
  );

/** Null if the viewer has none with this `id`, which may be any string. */
export async function selectOwnAttempt(viewer: Viewer, id: string): Promise<Attempt | null> {
  if (!isUuid(id)) return null;
  const [row] = await viewer.select<Attempt[]>`
    select ${attemptColumns} from "Attempt" where id = ${id}::uuid and "accountId" = ${viewer.id}::uuid`;
  return row ?? null;
}

/** An SQL condition: the account's newest attempt at the kata is from memory, and open or in overtime. */
export const worksFromMemory = (accountId: string, kata: string): Prisma.Sql => Prisma.sql`exists (
  select from (
    select mode, "endedAt", "end" from "Attempt" where "accountId" = ${accountId}::uuid and kata = ${kata}
    order by number desc limit 1) as latest
  where mode = 'from-memory' and ("endedAt" is null or "end" = 'expired'))`;
