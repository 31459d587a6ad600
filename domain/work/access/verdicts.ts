/** What a reader who may see a submission sees of its verdict. Pure. */
import { Prisma, type Attempt } from '#prisma/generated/client.ts';

/** It also takes a stored verdict that today's schema cannot read. */
export const withoutSteps = <Verdict>(verdict: Verdict): Verdict =>
  typeof verdict === 'object' && verdict !== null && 'steps' in verdict ? { ...verdict, steps: undefined } : verdict;

/** Only practice shows steps, because timed attempts and exams keep the whole task. */
export const withShownSteps = <Verdict>(verdict: Verdict, attempt: Pick<Attempt, 'mode'>): Verdict =>
  attempt.mode === 'practice' ? verdict : withoutSteps(verdict);

/** The same rule as an SQL condition, on the column that holds an attempt's id. */
export const showsSteps = (attempt: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`(select mode from "Attempt" where id = ${attempt}) = 'practice'`;
