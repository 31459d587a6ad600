'use client';
/** Makes the plain links inside it navigate as `Link` does. Dozens of those would cost the server more than one listener. */
import { useRouter } from 'next/navigation';
import type { MouseEvent, ReactNode } from 'react';

export function PlainLinks({ children }: { children: ReactNode }) {
  const router = useRouter();
  // Enter on a link is a click too.
  const follow = (event: MouseEvent) => {
    const href = (event.target as Element).closest('a')?.getAttribute('href');
    const isModified = event.metaKey || event.ctrlKey || event.shiftKey || event.altKey;
    if (!href || isModified || event.defaultPrevented) return;
    event.preventDefault();
    router.push(href);
  };
  return <div onClick={follow}>{children}</div>;
}
