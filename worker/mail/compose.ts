/** Turns a row into a letter, by the database as it is now: much can change while a mail waits. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { makeMailedPasswordLink } from '#domain/account/password-link.ts';
import { showJoinCode } from '#domain/cohort/join-code.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { makeConfirmationLink } from '#domain/mail/confirmation.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { selectCommentedKata, selectReviewedWriting } from '#domain/work/judging/notices.ts';
import type { Mail, PrismaClient } from '#prisma/generated/client.ts';
import { asText, type Letter, type Letters } from './letters.ts';

/** A mail is easily passed on, so an own kata that is set as an exam goes by the exam's title, which is no secret. */
async function titleOf(database: PrismaClient, kata: string): Promise<string> {
  const own = isOwnKata(kata) && (await readKata(database, { kata }));
  if (!own) return publicKatas.titleOf(kata);
  const exam = await database.assignment.findFirst({
    where: { cohortId: own.own!.cohort, kata, examMinutes: { not: null } },
    select: { title: true },
    orderBy: { number: 'asc' },
  });
  return asText(exam ? (exam.title ?? 'Your exam') : own.title);
}

/** Creates the letter's link, if it has a secret one. Returns null if the mail is no longer due. */
export async function compose(database: PrismaClient, letters: Letters, mail: Mail): Promise<Letter | null> {
  const { email } = mail;
  if (mail.kind === 'invitation') {
    const invitation = await database.invitation.findUnique({
      where: { id: mail.invitationId!, email, accountId: null, unlistedAt: null, cohort: { archivedAt: null } },
      include: { cohort: { select: { name: true } } },
    });
    return invitation && letters.invitation(invitation.name, invitation.cohort.name, showJoinCode(invitation.code));
  }

  const account = await database.account.findUnique({ where: { id: mail.accountId!, email, removedAt: null } });
  if (account === null) return null;
  const isConfirmed = account.emailConfirmedAt !== null;
  const wantsNotices = isConfirmed && account.mailNotices;
  switch (mail.kind) {
    case 'test':
      return letters.test(account.name);
    case 'confirmation':
      return isConfirmed ? null : letters.confirmation(await makeConfirmationLink(database, mail.id));
    case 'password': {
      const token = await makeMailedPasswordLink(database, account);
      return token === null ? null : letters.password(account.name, token);
    }
    case 'review': {
      const writing = await selectReviewedWriting(unrestricted(database, 'worker'), mail.writingId!);
      return wantsNotices && writing ? letters.review(account.name, publicKatas.titleOf(writing.kata), writing) : null;
    }
    case 'answer': {
      const kata = await selectCommentedKata(unrestricted(database, 'worker'), mail.submissionId!);
      return wantsNotices && kata
        ? letters.answer(account.name, await titleOf(database, kata), mail.submissionId!)
        : null;
    }
  }
}
