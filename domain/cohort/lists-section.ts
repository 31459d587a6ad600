import { markedItem, nameMark, numberSlash, slashMask } from '#contract/roster/sections.ts';
import { Prisma } from '#prisma/generated/client.ts';

const masked = (text: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`regexp_replace(${text}, ${numberSlash.source}, ${slashMask}, 'g')`;

/** `listsSection` of contract/roster/sections.ts, as a condition in SQL. `strpos` spares most rows the pattern. */
export const listsSectionSql = (cell: Prisma.Sql, name: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`(strpos(${cell}, ${name}) > 0 and replace(${masked(cell)}, ${masked(name)}, ${nameMark}) ~ ${markedItem.source})`;
