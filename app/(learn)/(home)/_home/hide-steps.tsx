'use client';
/** Hides the first steps for good in this browser, for an operator who runs the site to learn alone. */
import { useRouter } from 'next/navigation';
import { Button } from '#ui/controls/button.tsx';
import { stepsCookie } from './installation-steps.ts';

const yearSeconds = 31_536_000;

export function HideSteps() {
  const router = useRouter();
  const hide = () => {
    document.cookie = `${stepsCookie}=hidden; path=/; max-age=${yearSeconds}; samesite=lax`;
    router.refresh();
  };
  return (
    <Button look="ghost" className="-ml-3" onClick={hide}>
      Hide checklist
    </Button>
  );
}
