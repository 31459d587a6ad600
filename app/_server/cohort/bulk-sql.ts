/** Prisma parses a timestamp several times over, so queries that return thousands of them select numbers instead. */
import { Prisma } from '../../../prisma/generated/client.ts';

/** A timestamp as ms since 1970. `moment` is SQL, never input. */
export const ms = (moment: string): Prisma.Sql => Prisma.raw(`round(date_part('epoch', ${moment}) * 1000)`);

export const dateOf = (momentMs: number | null): Date | null => (momentMs === null ? null : new Date(momentMs));
