/** The button of an account's menu. */
import type { ReactNode } from 'react';
import { Disclosure } from '../controls/disclosure.tsx';
import { initialsOf } from './initials.ts';

export function AvatarMenu({ name, onOpen, children }: { name: string; onOpen?: () => void; children: ReactNode }) {
  const initials = initialsOf(name);
  return (
    <Disclosure
      label={`${initials}, account menu for ${name}`}
      onOpen={onOpen}
      button={
        <span className="grid size-7 place-items-center rounded-full border border-line-strong text-11 font-semibold text-ink-2">
          {initials}
        </span>
      }
    >
      {children}
    </Disclosure>
  );
}
