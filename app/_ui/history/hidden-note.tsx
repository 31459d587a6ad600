/** Replaces earlier work while a from-memory attempt is open, or an exam is due. */
import { EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { findKata } from '#content/catalogue.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { Link } from '../controls/link.tsx';
import { smallIcon } from '../signs/icon.ts';

/** `exam` is the title of the due exam that hides `kata`. Without it, an attempt from memory does. */
type Hiding = { kata: string; exam?: string };

const titleOf = (slug: string): string => findKata(slug)?.title ?? slug;

/** One note per attempt or exam. */
export function HiddenNotes({ hidings }: { hidings: readonly Hiding[] }) {
  const byCause = Map.groupBy(hidings, ({ kata, exam }) => exam ?? kata);
  return [...byCause].map(([cause, all]) =>
    all[0]!.exam === undefined ? (
      <FromMemoryNote key={cause} slug={cause} />
    ) : (
      <Note key={cause} cause={cause} href="/exam" way="Go to the exam">
        <b className="wrap-anywhere">
          Hidden until you have sat your exam “<bdi>{visibleText(cause)}</bdi>”.
        </b>{' '}
        Earlier work on {new Intl.ListFormat('en-GB').format(all.map(({ kata }) => titleOf(kata)))} will reappear then,
        or when the exam’s window closes.
      </Note>
    ),
  );
}

function FromMemoryNote({ slug }: { slug: string }) {
  return (
    <Note cause={slug} href={`/katas/${slug}`} way="Continue attempt">
      <b>Hidden while your from-memory attempt is open.</b> Your earlier attempts, code and written work for{' '}
      {titleOf(slug)} will reappear when it ends.
    </Note>
  );
}

function Note({ cause, href, way, children }: Record<'cause' | 'href' | 'way', string> & { children: ReactNode }) {
  return (
    <div className="note max-w-[60ch]" data-hidden={cause}>
      <EyeOff {...smallIcon} />
      <div>
        <p>{children}</p>
        <p className="mt-2">
          <Link href={href}>{way}</Link>
        </p>
      </div>
    </div>
  );
}
