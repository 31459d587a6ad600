/** Replaces earlier work while a from-memory attempt is open, or an exam is due. */
import { EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { findKata } from '#content/catalogue.ts';
import { Link } from '../controls/link.tsx';
import { smallIcon } from '../signs/icon.ts';

/** `exam` is the kata of the due exam that hides `kata`. Without it, an attempt from memory does. */
type Hiding = { kata: string; exam?: string };

const titleOf = (slug: string): string => findKata(slug)?.title ?? slug;

/** One note per attempt or exam. */
export function HiddenNotes({ hidings }: { hidings: readonly Hiding[] }) {
  const byCause = Map.groupBy(hidings, ({ kata, exam }) => exam ?? kata);
  return [...byCause].map(([slug, all]) =>
    all[0]!.exam === undefined ? (
      <FromMemoryNote key={slug} slug={slug} />
    ) : (
      <Note key={slug} slug={slug} way="Go to the exam">
        <b>Hidden until you have sat your exam on {titleOf(slug)}.</b> Earlier work on{' '}
        {new Intl.ListFormat('en-GB').format(all.map(({ kata }) => titleOf(kata)))} will reappear then, or when the
        exam’s window closes.
      </Note>
    ),
  );
}

function FromMemoryNote({ slug }: { slug: string }) {
  return (
    <Note slug={slug} way="Continue attempt">
      <b>Hidden while your from-memory attempt is open.</b> Your earlier attempts, code and written work for{' '}
      {titleOf(slug)} will reappear when it ends.
    </Note>
  );
}

function Note({ slug, way, children }: { slug: string; way: string; children: ReactNode }) {
  return (
    <div className="note max-w-[60ch]" data-hidden={slug}>
      <EyeOff {...smallIcon} />
      <div>
        <p>{children}</p>
        <p className="mt-2">
          <Link href={`/katas/${slug}`}>{way}</Link>
        </p>
      </div>
    </div>
  );
}
