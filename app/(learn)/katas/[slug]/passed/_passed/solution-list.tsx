'use client';
/** The solutions to choose from. Each choice makes a request, so the server checks the policy every time. */
import { useRouter } from 'next/navigation';
import { startTransition, useEffect, useOptimistic, useRef } from 'react';
import { Link } from '#ui/controls/link.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';

interface SolutionListProps {
  items: readonly { href: string; title: string; about: string }[];
  current: number;
}

export function SolutionList({ items, current: shown }: SolutionListProps) {
  const router = useRouter();
  const list = useRef<HTMLUListElement>(null);
  // The list updates at once, even on a slow network.
  const [current, setCurrent] = useOptimistic(shown);
  const go = (to: number) =>
    startTransition(() => {
      const index = (to + items.length) % items.length;
      setCurrent(index);
      router.replace(items[index]!.href, { scroll: false });
    });
  useKeys({ '[': () => go(current - 1), ']': () => go(current + 1) });
  // On a phone the list scrolls sideways. scrollIntoView would move the page too.
  useEffect(() => {
    const item = list.current?.children[current];
    if (item instanceof HTMLElement) list.current?.scrollTo({ left: item.offsetLeft - 32 });
  }, [current]);
  return (
    <ul className="solution-list" aria-label="Solutions" aria-busy={current !== shown} ref={list}>
      {items.map(({ href, title, about }, index) => (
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
      ))}
    </ul>
  );
}
