'use client';
/** Says that the kata has changed since the attempt began. Work without a clock may move on to a new contract. */
import { useState } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { saveBeforeStart } from './use-saved-start.ts';
import type { WorkbenchState } from './use-workbench.ts';

export function TaskNote({ kata, workbench }: { kata: Kata; workbench: WorkbenchState }) {
  const { attempt, phase } = workbench.controls;
  if (attempt === null) return null;
  // No other attempt can start until an expiring one has ended.
  const isUntimed = attempt.mode === 'practice' || (phase === 'overtime' && attempt.state.kind === 'ended');
  if (isUntimed && kata.own?.offersNewer) return <NewerVersion workbench={workbench} />;
  return (
    attempt.contentChanged && (
      <p className="note note-ochre mb-4">
        The task has changed since you started. Your attempt continues, but submissions are judged by the current rules.
      </p>
    )
  );
}

function NewerVersion({ workbench }: { workbench: WorkbenchState }) {
  const { controls } = workbench;
  const [saving, setSaving] = useState(false);
  const busy = saving || controls.starting !== null;
  const moveOn = async () => {
    setSaving(true);
    const unsaved = await saveBeforeStart(workbench);
    setSaving(false);
    if (unsaved === null) await controls.start('practice');
    else controls.refuse(unsaved);
  };
  return (
    <div className="note note-ochre mb-4 flex-col items-start">
      <p>This kata has a newer version, with a different contract. You can practise on that, and keep your code.</p>
      <Button aria-disabled={busy} onClick={busy ? undefined : () => void moveOn()}>
        Continue on the newest version
      </Button>
      <RefusalNote message={controls.refusal} className="p-0" />
    </div>
  );
}
