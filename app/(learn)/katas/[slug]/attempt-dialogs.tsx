'use client';
/** What the workbench asks around an attempt: how it ends, what begins next, which of two drafts is kept. */
import type { Kata } from '../../../../content/kata.ts';
import { checkArgument } from '../../../../content/prose/argument.ts';
import { isGivenUp } from '../../../../content/standing/evidence.ts';
import { requiredKatas } from '../../../../content/standing/required-katas.ts';
import type { Mode } from '../../../../contract/attempt.ts';
import type { AttemptRow } from '../../../_server/attempt/history.ts';
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { DivergedDialog } from '../../../_ui/draft/diverged-dialog.tsx';
import { EndDialog, type EndAs } from '../../../_ui/attempt/end-dialog.tsx';
import { StartDialog } from '../../../_ui/attempt/start-dialog.tsx';
import { unsavedWords } from '../../../_ui/draft/unsaved-words.ts';
import { lacksArgument } from './lacks-argument.ts';
import type { AttemptInHand } from './use-attempt.ts';
import { argumentOf, type Solution } from './use-solution.ts';

export type Asking = 'end' | 'start' | null;

interface AttemptDialogsProps {
  asking: Asking;
  onAsk(asking: Asking): void;
  kata: Kata;
  extraMinutes: number;
  attempt: AttemptInHand;
  solution: Solution;
  row: AttemptRow | null;
}

export function AttemptDialogs({ asking, onAsk, kata, extraMinutes, ...props }: AttemptDialogsProps) {
  const { attempt, solution, row } = props;
  const router = useRouter();
  const { draft } = solution;
  const { sync } = draft.kept;
  /** What waits for the last save: said at once, as that may take its time. */
  const [savingFor, setSavingFor] = useState<EndAs | Mode | null>(null);
  const close = () => {
    attempt.clearRefusal();
    onAsk(null);
  };
  /** Saves what is left to save; answers with why that could not be done, or null. */
  const saveFor = async (job: EndAs | Mode): Promise<string | null> => {
    attempt.clearRefusal();
    setSavingFor(job);
    const sync = await draft.keeper?.flush();
    setSavingFor(null);
    return sync ? unsavedWords(sync) : null;
  };
  const end = async (as: EndAs) => {
    // What is handed in is what the server has: all of it, first. And what is given up stays in the history, if it can.
    const unsaved = await saveFor(as);
    if (as === 'handed-in' && unsaved !== null) return attempt.refuse(unsaved);
    if (!(await attempt.end(as))) return;
    onAsk(null);
    if (row?.passed && !isGivenUp({ mode: row.mode, end: as })) router.push(`/katas/${kata.slug}/passed`);
  };
  const start = async (mode: Mode) => {
    // The practice that this ends keeps all of it, too.
    const unsaved = await saveFor(mode);
    if (unsaved !== null && draft.keeper?.current().sync.kind !== 'ended') return attempt.refuse(unsaved);
    if (await attempt.start(mode)) onAsk(null);
  };
  if (sync.kind === 'diverged')
    return (
      <DivergedDialog
        theirs={sync.theirs}
        mine={draft.read()}
        pasteOff={solution.pasteOff}
        onKeep={draft.keepMerged}
        onTakeTheirs={draft.takeTheirs}
      />
    );
  if (asking === 'end' && attempt.phase === 'open')
    return (
      <EndDialog
        standing={standingOf(kata, row, solution)}
        practice={attempt.sitting?.mode === 'practice'}
        passed={row?.passed != null}
        finished={row?.passed != null && !lacksArgument(kata, solution.prose)}
        ending={attempt.ending ?? (isEnd(savingFor) ? savingFor : null)}
        refusal={attempt.refusal}
        onEnd={(as) => void end(as)}
        onClose={close}
      />
    );
  if (asking === 'start' && attempt.phase !== null)
    return (
      <StartDialog
        required={requiredKatas.includes(kata.slug)}
        phase={attempt.phase}
        limitMinutes={kata.limitMinutes + extraMinutes}
        starting={attempt.starting ?? (isEnd(savingFor) ? null : savingFor)}
        refusal={attempt.refusal}
        onStart={(mode) => void start(mode)}
        onClose={close}
      />
    );
  return null;
}

const isEnd = (job: EndAs | Mode | null): job is EndAs => job === 'handed-in' || job === 'abandoned';

function standingOf(kata: Kata, row: AttemptRow | null, solution: Solution): string {
  const code = row?.passed ? 'This attempt has a passing submission.' : 'This attempt has no passing submission yet.';
  if (kata.prose !== 'argument') return code;
  const counts =
    row?.mode === 'practice' ? '' : ' Without it, a pass doesn’t count and you’ll have to repeat the kata.';
  const { kind, message } = checkArgument({ argument: argumentOf(solution.prose) });
  return `${code} ${kind === 'ready' ? 'Your argument will be submitted too.' : kind === 'too-long' ? message : `Your argument has ${message}.${counts}`}`;
}
