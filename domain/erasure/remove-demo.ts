/** Removes every row that belongs to a demo account or demo cohort, and no other. */
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import { deletingJobsAbout } from '#prisma/queue/writes.ts';

/**
 * Returns how many accounts it removed. Real people who joined a demo cohort keep their own work, and lose only the
 * membership.
 */
export async function removeDemo(database: PrismaClient): Promise<number> {
  return database.$transaction(async (transaction) => {
    const demo = { demo: true };
    const owned = { where: { account: demo } };
    const ofAttempts = { attempt: { account: demo } };
    // Drafts of instructors who began to review a demo text.
    await transaction.$executeRaw`
        delete from "LeisureDraft" d using "Writing" w join "Account" a on a.id = w."accountId"
        where a.demo and (d.text = 'review/' || w.id
          or d.text in (select 'review-again/' || r.id from "Review" r where r."writingId" = w.id))`;
    const submissions = Prisma.sql`select s.id from "Submission" s join "Account" a on a.id = s."accountId" where a.demo`;
    await transaction.$executeRaw(deletingJobsAbout(submissions));
    await transaction.standaloneDraft.deleteMany(owned);
    await transaction.review.deleteMany({ where: { OR: [{ reviewer: demo }, { writing: { account: demo } }] } });
    await transaction.writing.deleteMany(owned);
    // A demo instructor may have commented in a real cohort, and a conversation cannot be left without comments.
    await transaction.comment.deleteMany({ where: { author: demo } });
    await transaction.conversation.deleteMany({
      where: { OR: [{ submission: { account: demo } }, { comments: { none: {} } }] },
    });
    await transaction.submission.deleteMany(owned);
    await transaction.draft.deleteMany({ where: ofAttempts });
    await transaction.hintUse.deleteMany({ where: ofAttempts });
    await transaction.grant.deleteMany({ where: { OR: [{ grantedBy: demo }, ofAttempts] } });
    await transaction.attempt.deleteMany(owned);
    // Real people's sittings and trials become ordinary attempts.
    await transaction.examBrowser.deleteMany({ where: { attempt: { examCohort: demo } } });
    await transaction.attempt.updateMany({
      where: { examCohort: demo },
      data: { examCohortId: null, assignment: null, sitting: null, sessionId: null, hintsOff: false },
    });
    // A demo cohort's own katas go with it, so nothing could judge real people's open attempts at them.
    await transaction.$executeRaw`
        update "Attempt" set "endedAt" = greatest(now(), "startedAt"), "end" = 'handed-in' where "endedAt" is null
          and kata in (select slug from "OwnKata" k join "Cohort" c on c.id = k."cohortId" where c.demo)`;
    await transaction.spotting.deleteMany(owned);
    await transaction.win.deleteMany(owned);
    await transaction.ownIncident.deleteMany(owned);
    await transaction.completionRecord.deleteMany(owned);
    await transaction.membership.deleteMany({ where: { OR: [{ account: demo }, { cohort: demo }] } });
    await transaction.cohort.deleteMany({ where: demo });
    const { count } = await transaction.account.deleteMany({ where: demo });
    return count;
  });
}
