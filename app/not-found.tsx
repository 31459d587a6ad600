import type { Metadata } from 'next';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { StatePage } from '#ui/shell/state-page.tsx';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';

export const metadata: Metadata = { title: 'Page not found' };

export default function NotFound() {
  return (
    <StatePage>
      <div className="flex items-start gap-5">
        <EmptyRing />
        <div>
          <h1 className="text-20 tracking-normal">Page not found</h1>
          <p className="mt-1 mb-4 text-ink-2">This page doesn’t exist, or you don’t have access to it.</p>
          <Link href="/katas" className={buttonClass({ look: 'primary' })}>
            Go to katas
          </Link>
        </div>
      </div>
    </StatePage>
  );
}
