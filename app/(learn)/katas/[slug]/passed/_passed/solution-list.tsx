'use client';
/** The solutions to choose from. Each choice makes a request, so the server checks the policy every time. */
import { useRouter } from 'next/navigation';
import { startTransition, useOptimistic } from 'react';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';

interface SolutionListProps {
  items: readonly { href: string; title: string; about: string }[];
  current: number;
  /** How many stand outside the fold. */
  near: number;
}

export function SolutionList({ items, current: shown, near }: SolutionListProps) {
  const router = useRouter();
  // The list updates at once, even on a slow network.
  const [current, setCurrent] = useOptimistic(shown);
  const go = (to: number) =>
    startTransition(() => {
      const index = (to + items.length) % items.length;
      setCurrent(index);
      router.replace(items[index]!.href, { scroll: false });
    });
  useKeys({ '[': () => go(current - 1), ']': () => go(current + 1) });
  const rows = items.map(({ href, title, about }, index) => (
    <li key={href}>
      <Link
        href={href}
        aria-current={index === current || undefined}
        onNavigate={(event) => {
          event.preventDefault();
          go(index);
        }}
      >
        <b>{title}</b> <span>{about}</span>
      </Link>
    </li>
  ));
  return (
    <nav className="solution-list" aria-label="Choose a solution" aria-busy={current !== shown}>
      <ul>{rows.slice(0, near)}</ul>
      {items.length > near && (
        <Fold title={`${items.length - near} more`} open={current >= near}>
          <ul>{rows.slice(near)}</ul>
        </Fold>
      )}
    </nav>
  );
}
