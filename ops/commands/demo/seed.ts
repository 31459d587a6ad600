/** Generates a term with fresh secrets, and writes it. */
import { randomBytes } from 'node:crypto';
import { catalogue } from '#content/catalogue.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { hashPassword } from '#domain/account/password.ts';
import { contentHash } from '#domain/attempt/content-hash.ts';
import { now } from '#domain/clock.ts';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { writeTerm } from '#domain/work/demo/write-term.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { Approach } from './programs.ts';
import { termOf, type TermOptions } from './term.ts';
import { winsOf } from './wins.ts';

export type Size = Pick<TermOptions, 'learners' | 'submissions' | 'withoutExam'>;

/** `password`: the instructor's. */
export async function seedDemo(
  database: PrismaClient,
  size: Size,
  approaches: readonly Approach[],
): Promise<{ password: string; submissions: number }> {
  const password = randomBytes(9).toString('base64url');
  const hashes = catalogue.map(async ({ slug }) => [slug, contentHash(await readKataTexts(slug))] as const);
  const rows = termOf({
    ...size,
    now: now(),
    approaches,
    contentHashes: Object.fromEntries(await Promise.all(hashes)),
    passwordHashes: {
      instructor: await hashPassword(password),
      learner: await hashPassword(randomBytes(32).toString('base64url')),
    },
    joinCodes: [newJoinCode(), newJoinCode()],
  });
  const wins = await winsOf(rows, now());
  await database.$transaction((transaction) => writeTerm(transaction, { ...rows, wins }));
  await database.$executeRaw`vacuum analyze`;
  return { password, submissions: rows.submissions.length };
}
