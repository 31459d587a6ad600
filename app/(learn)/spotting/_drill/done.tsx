/** Shown when no story is left: says when to come back, and how to continue anyway. */
import type { SpottingNow } from '#server/work/spotting/queries.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { DueMoment } from './due-moment.tsx';

export function Done({ returnAt, held }: Pick<Extract<SpottingNow, { kind: 'done' }>, 'returnAt' | 'held'>) {
  return (
    <div className="mt-6">
      <p className="prose">Nothing is due.</p>
      {held && (
        <p className="mt-1 text-ink-2">
          You get up to {held.perDay} new stories a day, so repeats don’t pile up. You have {held.unmet} left, and the
          next is available <DueMoment ms={held.until.getTime()} />.
        </p>
      )}
      {returnAt && (
        <p className="mt-1 text-ink-2">
          Come back <DueMoment ms={returnAt.getTime()} />, when the next repeat is due.
        </p>
      )}
      <p className="mt-5 flex flex-wrap gap-2">
        <Link href="/concepts" className={buttonClass({ look: 'primary' })}>
          Read the concepts
        </Link>
        {held && (
          <Link href="/spotting?more=1" className={buttonClass()}>
            Continue with new stories
          </Link>
        )}
      </p>
    </div>
  );
}
