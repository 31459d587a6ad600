'use client';
/** Next sends this twice with every page, just in case. As a client component, it travels as a mere reference. */
import { buttonClass } from '../controls/button.tsx';
import { Link } from '../controls/link.tsx';
import { EmptyRing } from '../signs/empty-ring.tsx';
import { StatePage } from './state-page.tsx';

export function NotFoundPage() {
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
