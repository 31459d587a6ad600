/** Leads to the kata's levels of Break it, which open with its solutions. */
import { levelCounts } from '#content/levels/counts.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';

export function BreakItOffer({ kata }: { kata: string }) {
  const count = levelCounts[kata];
  if (count === undefined) return null;
  return (
    <section aria-labelledby="break-it" className="mt-6">
      <div className="side-head">
        <h2 id="break-it">Break it</h2>
        <span className="text-12 text-ink-3">optional</span>
      </div>
      <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-2 border-b border-line py-3">
        <p className="text-ink-2">
          Play the network against {count} programs for this kata, each with one bug. Break them all for a distinction.
        </p>
        <Link href={`/break-it#${kata}`} className={buttonClass()}>
          Choose a level
        </Link>
      </div>
    </section>
  );
}
