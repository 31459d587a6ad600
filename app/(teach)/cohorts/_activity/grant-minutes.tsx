'use client';
/** Extra minutes for one attempt. The learner's clock shows them at once. */
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { grantMinutes } from '#server/work/attempt/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { MinutesDialog } from './minutes-dialog.tsx';

export function GrantMinutes({ attempt, name }: { attempt: string; name: string }) {
  const router = useRouter();
  const [asking, setAsking] = useState(false);
  const finish = () => {
    setAsking(false);
    router.refresh();
  };
  return (
    <>
      <Button aria-label={`Grant minutes to ${name}`} onClick={() => setAsking(true)}>
        Grant minutes
      </Button>
      {asking && (
        <MinutesDialog
          title={
            <>
              Grant minutes to <bdi>{visibleText(name)}</bdi>
            </>
          }
          label="Minutes to add"
          hint="The minutes extend this attempt only, and move the learner’s due time for this kata. The attempt’s timeline will show that you granted them."
          verb="Grant minutes"
          send={(minutes) => grantMinutes({ attempt, minutes })}
          onDone={finish}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}
