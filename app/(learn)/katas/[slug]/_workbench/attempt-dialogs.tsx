'use client';
/** The workbench's dialogs: ending an attempt, and choosing between two drafts. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { checkArgument } from '#content/prose/argument.ts';
import { EndDialog, endings } from '#ui/attempt/end-dialog.tsx';
import { Button } from '#ui/controls/button.tsx';
import { isSaved } from '#ui/draft/draft-sync.ts';
import { DivergedDialog } from './editor/diverged-dialog.tsx';
import { argumentOf } from './editor/use-solution.ts';
import { needlessArgument } from './exam/exam-pass.tsx';
import type { Ending } from './use-ending.ts';
import type { WorkbenchState } from './use-workbench.ts';

interface DialogProps {
  kata: Kata;
  /** Whether a course's points depend on this attempt's argument. */
  argumentEarns: boolean;
  workbench: WorkbenchState;
  ending: Ending;
  /** Shows the argument's editor. */
  onArgue(): void;
}

export function AttemptDialogs(props: DialogProps) {
  const { workbench, ending } = props;
  const { controls, solution, passed } = workbench;
  const { draft } = solution;
  if (draft.sync.kind === 'diverged')
    return <DivergedDialog theirs={draft.sync.theirs} draft={draft} copied={solution.copied} />;
  if (controls.phase === null) return null;
  if (controls.attempt?.exam) return ending.asking !== null && !workbench.examIsOver && <FinishExamDialog {...props} />;
  switch (ending.asking) {
    case 'end':
      // A pass that arrives meanwhile closes it.
      return controls.phase === 'open' && !passed && <EndAttemptDialog {...props} />;
    case 'finish':
      return controls.phase !== 'over' && <FinishDialog {...props} />;
    case null:
      return null;
  }
}

const stateOf = ({ workbench, ending }: DialogProps) => ({
  busy: ending.busy,
  refusal: workbench.controls.refusal,
  onClose: ending.close,
});

function EndAttemptDialog(props: DialogProps) {
  const { kata, workbench, ending, onArgue } = props;
  const { solution, jobs } = workbench;
  const { sync } = solution.draft;
  const isUntouched = sync.known.revision === 0 && isSaved(sync) && !jobs.submission.followed;
  const argues = kata.prose === 'argument' && !isUntouched;
  const warning = argues && argumentWarning(props);
  return (
    <EndDialog
      question="End this attempt?"
      labels={warning || isUntouched ? endings.anyway : endings.submit}
      expected={false}
      back={warning ? { label: 'Write the argument', onClick: onArgue } : undefined}
      wayOut={<WayOut {...props} />}
      onConfirm={() => void ending.end(warning ? 'argument' : undefined)}
      {...stateOf(props)}
    >
      <p>
        {isUntouched
          ? 'You haven’t written anything yet, so there’s nothing to submit.'
          : `This submits your latest code${argues && !warning ? ' and your argument' : ''}.`}{' '}
        {jobs.isSubmitting && 'You needn’t wait for the judge: a pass keeps the time at which you submitted it.'}
      </p>
      {warning && <p className="note note-ochre">{warning}</p>}
      <p className="text-ink-2">
        The clock stops for good. You can then carry on in practice, or start over with a new clock.
      </p>
    </EndDialog>
  );
}

/** Says why Finish did not finish: the argument isn't ready, or the request failed. */
function FinishDialog(props: DialogProps) {
  const { workbench, ending, onArgue } = props;
  const shared = { ...stateOf(props), wayOut: <WayOut {...props} /> };
  if (workbench.finished)
    return (
      <EndDialog
        question="Couldn’t finish"
        labels={endings.finish}
        expected
        onConfirm={() => void ending.finish()}
        {...shared}
      >
        <p>Your pass is safe.</p>
      </EndDialog>
    );
  return (
    <EndDialog
      question="Your argument isn’t ready"
      labels={{ ...endings.finish, act: 'Finish anyway' }}
      expected={false}
      back={{ label: 'Write the argument', onClick: onArgue }}
      onConfirm={() => void ending.end('argument')}
      {...shared}
    >
      <p>{argumentWarning(props)}</p>
      <p className="text-ink-2">You keep your pass and your text either way.</p>
    </EndDialog>
  );
}

/** Work that can't be saved or submitted must not trap its author in the attempt. */
function WayOut({ workbench, ending }: DialogProps) {
  if (!ending.failed) return null;
  const { sync, inBrowser } = workbench.solution.draft;
  return (
    <div className="mt-4 border-t border-line pt-3">
      <p className="text-13 text-ink-2">
        Or end with the last saved version that can be submitted, if there is one.{' '}
        {isSaved(sync)
          ? 'The rest stays in your history.'
          : inBrowser
            ? 'Your later changes stay in this browser.'
            : 'Copy your code first, because this browser can’t keep your later changes.'}
      </p>
      <Button
        className="mt-2"
        aria-disabled={ending.busy}
        onClick={ending.busy ? undefined : () => void ending.end('anything')}
      >
        End with the saved version
      </Button>
    </div>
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
      onConfirm={() => void ending.end()}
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

/** Null if the argument is ready. */
function argumentWarning({ argumentEarns, workbench: { solution, controls } }: DialogProps): string | null {
  const { kind, message } = checkArgument({ argument: argumentOf(solution.prose) });
  if (kind === 'ready') return null;
  if (kind === 'too-long') return `${message} The rest won’t be submitted.`;
  const short = `Your argument has ${message}, so it won’t be submitted.`;
  if (controls.attempt?.mode === 'practice' && !argumentEarns) return short;
  const goal = argumentEarns ? 'For full points, you need' : 'The completion standard needs';
  return `${short} ${goal} a pass and an argument from the same attempt, and you can’t add one later.`;
}
