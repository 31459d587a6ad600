/** Replaces the board of an archived cohort. */
import { EmptyRing } from '#ui/signs/empty-ring.tsx';

export function NoBoard() {
  return (
    <section className="flex items-start gap-6 py-6 max-wide:flex-col">
      <EmptyRing />
      <div>
        <h2>This cohort is archived</h2>
        <p className="mt-1 text-ink-2">Restore it to see learners’ work.</p>
      </div>
    </section>
  );
}
