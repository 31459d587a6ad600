/** Instructors' comments, each until the learner has seen it. */
import { listUnread } from '#server/conversation/lists.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { UnreadNote } from '#ui/conversation/unread-note.tsx';

/** The others move up as these are read. */
const shownMax = 3;

export async function Unread({ account }: { account: string }) {
  const unread = await listUnread(account);
  return (
    unread.length > 0 && (
      <section aria-label="New comments" className="mt-4 grid grid-cols-1 gap-2">
        <KeepFresh />
        {unread.slice(0, shownMax).map((one) => (
          <UnreadNote key={one.id} unread={one} />
        ))}
        {unread.length > shownMax && <p className="text-12 text-ink-3">More follow once you have read these.</p>}
      </section>
    )
  );
}
