/** Leads from a kata's opening to its family's first level, by a link, because Start is the page's one button. */
import { Play } from 'lucide-react';
import { counted } from '#contract/text/counted.ts';
import type { FoundLevel } from '#server/work/level/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';

/** `from` is the kata to whose task the level leads back. */
export function LevelCard({ level: { kata, name, title, best }, from }: { level: FoundLevel; from: string }) {
  return (
    <section aria-label="Break it" className="opening flex items-center gap-4 px-(--inset) py-3 print:hidden">
      <div className="min-w-0 max-wide:grow">
        <h2 id="first-level">Break it: {title}</h2>
        <p className="text-ink-2">
          {best === null
            ? `A short game${from === kata ? '' : ` from the ${name} kata`}: steer a faulty program until it goes wrong.`
            : `You won this level in ${counted(best, 'move')}.`}
        </p>
      </div>
      <Link
        href={`/break-it/${kata}/1${from === kata ? '' : `?from=${from}`}`}
        aria-describedby="first-level"
        className="flex min-h-(--control) flex-none items-center gap-1.5 font-medium wide:order-first"
      >
        <Play {...smallIcon} /> Play
      </Link>
    </section>
  );
}
