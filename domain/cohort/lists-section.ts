import { markedItem, nameMark } from '#contract/roster/sections.ts';
import { Prisma } from '#prisma/generated/client.ts';

/** `listsSection` of contract/roster/sections.ts, as a condition in SQL. `strpos` spares most rows the pattern. */
export const listsSectionSql = (cell: Prisma.Sql, name: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`(strpos(${cell}, ${name}) > 0 and replace(${cell}, ${name}, ${nameMark}) ~ ${markedItem.source})`;
