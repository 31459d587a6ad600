/** Earlier releases gave a folder kata's stage its share only if it held. Their verdicts keep those points. */
import { Prisma } from '#prisma/generated/client.ts';

/**
 * Whether the submission `s` of a folder kata, in the attempt `a`, has such a verdict, and could earn more today. The last
 * stage needs a pass either way.
 */
export const isStrictFailure = Prisma.sql`(a.mode <> 'practice' and s."earnedStages" is null
  and coalesce(s.progress->'stages'->>(-2) <> 'held', false))`;
