'use client';
import { useRouter } from 'next/navigation';
import { startTransition } from 'react';
import { bodyTooLarge, isTooLarge } from '#contract/access/body-limits.ts';
import { Button } from '#ui/controls/button.tsx';
import { OurFault } from '#ui/shell/our-fault.tsx';
import { StatePage } from '#ui/shell/state-page.tsx';

export default function ErrorPage({ error, reset }: { error: Error & { digest?: string }; reset: () => void }) {
  const router = useRouter();
  const retry = () =>
    startTransition(() => {
      router.refresh();
      reset();
    });
  return (
    <StatePage>
      {isTooLarge(error) ? <TooLarge back={retry} /> : <OurFault digest={error.digest} retry={retry} />}
    </StatePage>
  );
}

/** Fields limit their length, so a form only ends here if something else filled it in. */
function TooLarge({ back }: { back: () => void }) {
  return (
    <div role="alert">
      <h1 className="text-20 tracking-normal">Couldn’t send the form</h1>
      <p className="mt-1 mb-4 text-ink-2">{bodyTooLarge}</p>
      <Button look="primary" onClick={back}>
        Back to the form
      </Button>
    </div>
  );
}
