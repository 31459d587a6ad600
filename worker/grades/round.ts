import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';

/** One pass over one linked course, which its worker has leased. */
export interface Round {
  database: PrismaClient;
  course: Prisma.PlatformCourseGetPayload<{ include: { platform: true; cohort: true } }>;
  /** False once the round should leave the rest to the next. */
  hasTime(): boolean;
}
