/** Leads a learner who joined a linked cohort another way to link their account. */
import { visibleText } from '#content/words/visible-text.ts';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';

export async function LinkNotes({ account }: { account: string }) {
  const unlinked = (await listOwnCohorts(account)).filter(({ platformToLink }) => platformToLink !== null);
  return unlinked.map(({ id, name, platformToLink }) => (
    <p key={id} className="note note-ochre mt-4 block wrap-anywhere">
      <b>Link your account to {platformToLink}</b>, for your grades and exams in <bdi>{visibleText(name)}</bdi>. In this
      browser, open a link in your course there. You’ll keep all your work.
    </p>
  ));
}
