'use client';
/** Asks a learner who joined a cohort on earlier terms whether they accept today's. It asks once, below their next step. */
import { useRouter } from 'next/navigation';
import { visibleText } from '#content/words/visible-text.ts';
import { answerSharingByForm } from '#server/cohorts/cohort/actions.ts';
import type { Question } from '#server/cohorts/cohort/agreement.ts';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Told } from '#ui/controls/told.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { SeenList } from '#ui/sharing/seen-list.tsx';
import { neverSeen, reachOfSharing, seenOfSharedWork, whatStays } from '#ui/sharing/what-instructors-see.ts';

/** `cohort` is the one to ask about, or null if there is nothing left to ask. */
export function ShareQuestion({ cohort }: { cohort: Question | null }) {
  const router = useRouter();
  const { state, send, pending } = useForm(answerSharingByForm, () => router.refresh());
  if (cohort === null && state.kind === 'idle') return null;
  return (
    <section aria-labelledby="sharing" className="mt-6">
      <h2 id="sharing" className="side-head">
        Your cohort
      </h2>
      {state.kind !== 'idle' && (
        <div className="pt-3">
          <Told outcome={state} />
        </div>
      )}
      {cohort !== null && (
        <form action={send} className="grid max-w-[80ch] gap-3 pt-3 text-13">
          <p className="wrap-anywhere">
            {cohort.shares ? 'Let' : 'Share your work, and let'} your grades stay with{' '}
            <bdi>{visibleText(cohort.name)}</bdi>?
          </p>
          <p className="text-ink-2">{whatStays}</p>
          {!cohort.shares && (
            <>
              <p>While you’re a member, they would also see:</p>
              <SeenList items={seenOfSharedWork} />
              <p className="text-ink-2">
                {reachOfSharing.before} {reachOfSharing.outside} {neverSeen}
              </p>
            </>
          )}
          <input type="hidden" name="cohort" value={cohort.id} />
          <p className="flex gap-2">
            <Button type="submit" name="shares" value="yes" aria-disabled={pending}>
              Agree
            </Button>
            <Button type="submit" name="shares" value="no" look="ghost" aria-disabled={pending}>
              Not now
            </Button>
          </p>
          <p className="text-12 text-ink-3">
            Nothing changes until you agree. Your <Link href="/settings">settings</Link> show who sees what.
          </p>
        </form>
      )}
    </section>
  );
}
