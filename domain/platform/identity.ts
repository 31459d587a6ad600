import { Prisma } from '#prisma/generated/client.ts';

/**
 * A platform's people are `Identity` rows under the platform's id, because all hosted Canvases share one issuer. Only an
 * operator may delete one: a learner could otherwise sit an exam again with a second account, or lend theirs to a friend.
 */
export const issuerOf = (platformId: string): string => `platform:${platformId}`;

export const onAPlatform = { issuer: { startsWith: issuerOf('') } };

/** `issuerOf` in SQL, for the platform of the table `course`. */
export const courseIssuer = Prisma.sql`(${issuerOf('')}::text || course."platformId")`;
