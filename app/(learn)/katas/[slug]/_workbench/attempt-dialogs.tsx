'use client';
/** The workbench's dialogs: ending an attempt, starting the next, and choosing between two drafts. */
import { isInPart, openPointsOf } from '#app/(learn)/_course/at-stake.ts';
import { DueWarning } from '#app/(learn)/_course/due-warning.tsx';
import type { Kata } from '#content/kata-definition/kata.ts';
import { checkArgument } from '#content/prose/argument.ts';
import type { Stake } from '#server/assignment/stake.ts';
import { EndDialog, endings } from '#ui/attempt/end-dialog.tsx';
import { StartDialog } from '#ui/attempt/start/start-dialog.tsx';
import { DivergedDialog } from './editor/diverged-dialog.tsx';
import { argumentOf } from './editor/use-solution.ts';
import { needlessArgument } from './exam/exam-pass.tsx';
import type { Ending } from './use-ending.ts';
import type { WorkbenchState } from './use-workbench.ts';

interface DialogProps {
  kata: Kata;
  stakes: readonly Stake[];
  workbench: WorkbenchState;
  ending: Ending;
  /** Shows the argument's editor. */
  onArgue(): void;
}

export function AttemptDialogs({ extraMinutes, ...props }: DialogProps & { extraMinutes: number }) {
  const { kata, stakes, workbench, ending } = props;
  const limitMinutes = kata.limitMinutes + extraMinutes;
  const { controls, solution, passed } = workbench;
  const { draft } = solution;
  if (draft.sync.kind === 'diverged')
    return <DivergedDialog theirs={draft.sync.theirs} draft={draft} pasteOff={solution.pasteOff} />;
  if (controls.phase === null) return null;
  if (controls.attempt?.exam) return ending.asking !== null && !workbench.examIsOver && <FinishExamDialog {...props} />;
  // A pass that arrives while one of the first two is open closes it.
  const mayLeave = controls.phase === 'open' && !passed;
  switch (ending.asking) {
    case 'end':
      return mayLeave && <SubmitDialog {...props} />;
    case 'give-up':
      return mayLeave && <GiveUpDialog {...props} />;
    case 'finish':
      return controls.phase !== 'over' && <FinishDialog {...props} />;
    case 'start':
      return (
        <StartDialog
          kata={kata}
          phase={controls.phase}
          limitMinutes={limitMinutes}
          points={openPointsOf(stakes)}
          clockWarning={<DueWarning stakes={stakes} limitMinutes={limitMinutes} serverMs={controls.clock?.now()} />}
          starting={ending.starting}
          refusal={controls.refusal}
          onStart={(mode) => void ending.start(mode)}
          onClose={ending.close}
        />
      );
    case null:
      return null;
  }
}

const stateOf = ({ workbench, ending }: DialogProps) => ({
  busy: ending.busy,
  refusal: workbench.controls.refusal,
  onClose: ending.close,
});

const isPractice = ({ controls }: WorkbenchState): boolean => controls.attempt?.mode === 'practice';

function SubmitDialog(props: DialogProps) {
  const { kata, workbench, ending } = props;
  return (
    <EndDialog
      question="End this attempt?"
      labels={endings.submit}
      expected={false}
      onConfirm={() => void ending.end('handed-in')}
      {...stateOf(props)}
    >
      <p>This attempt has no passing submission yet. {kata.prose === 'argument' && argumentWords(workbench)}</p>
      <p className="text-ink-2">
        Ending it {!isPractice(workbench) && 'stops the clock and '}sends your current code to the judge, unless it’s
        already been judged. This can’t be undone.
      </p>
    </EndDialog>
  );
}

function GiveUpDialog(props: DialogProps) {
  const { ending } = props;
  return (
    <EndDialog
      question="Give up this attempt?"
      labels={endings.giveUp}
      expected={false}
      onConfirm={() => void ending.end('abandoned')}
      {...stateOf(props)}
    >
      <p>{giveUpWords(props)} </p>
      <p className="text-ink-2">Your drafts and submissions stay in your history. This can’t be undone.</p>
    </EndDialog>
  );
}

function giveUpWords({ kata, stakes, workbench }: DialogProps): string {
  const { mode } = workbench.controls.attempt!;
  if (mode === 'practice') return 'The attempt ends, and nothing more is submitted.';
  const outcome =
    openPointsOf(stakes) === 'shares' && !isInPart(kata, mode)
      ? 'The attempt ends, and nothing more is submitted. You keep any points that its stages have earned.'
      : 'The attempt ends and doesn’t count, and nothing more is submitted.';
  return `${outcome} Another timed attempt starts from scratch.`;
}

/** Says why Finish did not finish: the argument isn't ready, or the request failed. */
function FinishDialog(props: DialogProps) {
  const { workbench, ending, onArgue } = props;
  const shared = { ...stateOf(props), expected: true };
  if (workbench.finished)
    return (
      <EndDialog question="Couldn’t finish" labels={endings.finish} onConfirm={() => void ending.finish()} {...shared}>
        <p>Your pass is safe.</p>
      </EndDialog>
    );
  if (isPractice(workbench))
    return (
      <EndDialog
        question="Finish without an argument?"
        labels={endings.finish}
        onConfirm={() => void ending.end('abandoned')}
        {...shared}
      >
        <p>{argumentWords(workbench)} It won’t be submitted, but your pass and your drafts are kept.</p>
      </EndDialog>
    );
  return (
    <EndDialog
      question="Your pass needs its argument"
      labels={{ ...endings.finish, act: 'Write the argument' }}
      onConfirm={onArgue}
      {...shared}
    >
      <p>{argumentWords(workbench)}</p>
    </EndDialog>
  );
}

function FinishExamDialog(props: DialogProps) {
  const { workbench, ending } = props;
  const { passed, finished } = workbench;
  return (
    <EndDialog
      question="Finish the exam?"
      labels={endings.finishExam}
      expected={passed}
      onConfirm={() => void ending.end('handed-in')}
      {...stateOf(props)}
    >
      <p>
        <b>This is final.</b> You can’t come back to the exam, or start it again.
      </p>
      <p className="text-ink-2">
        {passed
          ? 'Your code has passed, and that stands.'
          : 'Your code hasn’t passed yet. Finishing sends it to the judge as it is now, unless it’s already been judged.'}{' '}
        {passed && !finished && needlessArgument}
      </p>
    </EndDialog>
  );
}

function argumentWords(workbench: WorkbenchState): string {
  const { kind, message } = checkArgument({ argument: argumentOf(workbench.solution.prose) });
  if (kind === 'ready') return 'Your argument will be submitted too.';
  if (kind === 'too-long') return message;
  const cost = isPractice(workbench) ? '' : ' Without it, a pass doesn’t count and you’ll have to repeat the kata.';
  return `Your argument has ${message}.${cost}`;
}
