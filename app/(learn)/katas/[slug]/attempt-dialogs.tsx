'use client';
/** The workbench's dialogs: ending an attempt, starting the next, and choosing between two drafts. */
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
import type { BenchState } from './use-bench.ts';
import { argumentOf, type Solution } from './use-solution.ts';

export type Asking = 'end' | 'start' | null;

interface AttemptDialogsProps {
  asking: Asking;
  onAsk(asking: Asking): void;
  kata: Kata;
  extraMinutes: number;
  bench: BenchState;
}

export function AttemptDialogs({ asking, onAsk, kata, extraMinutes, bench }: AttemptDialogsProps) {
  const { controls, solution, row } = bench;
  const { draft } = solution;
  const { sync } = draft.kept;
  const { savingFor, end, start } = useSaveFirst(kata, bench, () => onAsk(null));
  const close = () => {
    controls.clearRefusal();
    onAsk(null);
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
  if (asking === 'end' && controls.phase === 'open')
    return (
      <EndDialog
        standing={standingOf(kata, row, solution)}
        practice={controls.attempt?.mode === 'practice'}
        passed={row?.passed != null}
        finished={bench.finished}
        ending={controls.ending ?? (isEnd(savingFor) ? savingFor : null)}
        refusal={controls.refusal}
        onEnd={(as) => void end(as)}
        onClose={close}
      />
    );
  if (asking === 'start' && controls.phase !== null)
    return (
      <StartDialog
        required={requiredKatas.includes(kata.slug)}
        phase={controls.phase}
        limitMinutes={kata.limitMinutes + extraMinutes}
        starting={controls.starting ?? (isEnd(savingFor) ? null : savingFor)}
        refusal={controls.refusal}
        onStart={(mode) => void start(mode)}
        onClose={close}
      />
    );
  return null;
}

/** Ends or starts an attempt, after saving the current draft. */
function useSaveFirst(kata: Kata, { controls, solution: { draft }, row }: BenchState, onDone: () => void) {
  const router = useRouter();
  /** The step that is waiting for the last save. The dialog shows it at once, because saving can be slow. */
  const [savingFor, setSavingFor] = useState<EndAs | Mode | null>(null);
  /** Saves pending changes. Resolves to the reason if that fails, and to null otherwise. */
  const saveFor = async (step: EndAs | Mode): Promise<string | null> => {
    controls.clearRefusal();
    setSavingFor(step);
    const sync = await draft.keeper?.flush();
    setSavingFor(null);
    return sync ? unsavedWords(sync) : null;
  };
  const end = async (as: EndAs) => {
    // The server submits its own copy, so everything must be saved first. Abandoned work stays in the history if it can
    // be saved.
    const unsaved = await saveFor(as);
    if (as === 'handed-in' && unsaved !== null) return controls.refuse(unsaved);
    if (!(await controls.end(as))) return;
    onDone();
    if (row?.passed && !isGivenUp({ mode: row.mode, end: as })) router.push(`/katas/${kata.slug}/passed`);
  };
  const start = async (mode: Mode) => {
    // Starting ends the open practice attempt, which must keep all its work too.
    const unsaved = await saveFor(mode);
    if (unsaved !== null && draft.keeper?.current().sync.kind !== 'ended') return controls.refuse(unsaved);
    if (await controls.start(mode)) onDone();
  };
  return { savingFor, end, start };
}

const isEnd = (step: EndAs | Mode | null): step is EndAs => step === 'handed-in' || step === 'abandoned';

function standingOf(kata: Kata, row: AttemptRow | null, solution: Solution): string {
  const code = row?.passed ? 'This attempt has a passing submission.' : 'This attempt has no passing submission yet.';
  if (kata.prose !== 'argument') return code;
  const counts =
    row?.mode === 'practice' ? '' : ' Without it, a pass doesn’t count and you’ll have to repeat the kata.';
  const { kind, message } = checkArgument({ argument: argumentOf(solution.prose) });
  return `${code} ${kind === 'ready' ? 'Your argument will be submitted too.' : kind === 'too-long' ? message : `Your argument has ${message}.${counts}`}`;
}
