/** Replaces earlier work while a from-memory attempt is open. */
import { EyeOff } from 'lucide-react';
import { Link } from '../controls/link.tsx';
import { smallIcon } from '../signs/icon.ts';

export function HiddenNote({ title, slug }: { title: string; slug: string }) {
  return (
    <div className="note max-w-[60ch]" data-hidden={slug}>
      <EyeOff {...smallIcon} />
      <div>
        <p>
          <b>Hidden while your from-memory attempt is open.</b> Your earlier attempts, submissions, drafts and written
          work for {title} will reappear when it ends.
        </p>
        <p className="mt-2">
          <Link href={`/katas/${slug}`}>Continue attempt</Link>
        </p>
      </div>
    </div>
  );
}
