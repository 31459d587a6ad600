'use client';
/** Opens the class view, in full screen if the browser allows it. F does the same. */
import { Maximize } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { fillScreen } from './use-full-screen.ts';

export function ClassLink({ href }: { href: string }) {
  const router = useRouter();
  useKeys({
    f: () => {
      void fillScreen();
      router.push(href);
    },
  });
  return (
    <Link href={href} className={buttonClass({ look: 'primary' })} onClick={() => void fillScreen()}>
      <Maximize {...smallIcon} /> Show in class <kbd translate="no">F</kbd>
    </Link>
  );
}
