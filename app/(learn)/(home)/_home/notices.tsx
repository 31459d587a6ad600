/** The notices of the learner's open cohorts. */
import { noticeOf } from '#server/announcement/heard-cohorts.ts';
import { listOwnCohorts } from '#server/cohort/own-memberships.ts';
import { NoticeLine } from '#ui/announcement/notice-line.tsx';

export async function Notices({ account }: { account: string }) {
  const posted = (await listOwnCohorts(account)).flatMap((cohort) => {
    const notice = noticeOf(cohort);
    return notice ? <NoticeLine key={cohort.id} from={cohort.name} notice={notice} /> : [];
  });
  return (
    posted.length > 0 && (
      <section aria-label="Notices" className="mt-4 grid grid-cols-1 gap-2">
        {posted}
      </section>
    )
  );
}
