'use client';
/** Run, Submit and the way to end: in the top bar of a wide window, and in the footer of a small one. */
import { Play } from 'lucide-react';
import { endings } from '#ui/attempt/end-dialog.tsx';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import type { Commands } from './use-commands.ts';
import type { Ending } from './use-ending.ts';
import type { WorkbenchState } from './use-workbench.ts';

interface ButtonsProps {
  workbench: WorkbenchState;
  commands: Commands;
  ending: Ending;
}

export function BarButtons({ workbench, commands, ending }: ButtonsProps) {
  return (
    <>
      <Button disabled={!commands.canRun} onClick={commands.run} aria-keyshortcuts="Control+'">
        <Play {...smallIcon} />
        Run <kbd translate="no">Ctrl &#39;</kbd>
      </Button>
      <Button
        look={workbench.passed ? 'plain' : 'primary'}
        disabled={!commands.canSubmit}
        onClick={commands.submit}
        aria-keyshortcuts="Control+Enter"
      >
        Submit <kbd translate="no">Ctrl ↵</kbd>
      </Button>
      <EndButton workbench={workbench} ending={ending} />
    </>
  );
}

export function ActionBar({ workbench, commands, ending }: ButtonsProps) {
  return (
    <footer className="actionbar wide:hidden">
      <Button disabled={!commands.canRun} onClick={commands.run}>
        <Play {...smallIcon} />
        Run
      </Button>
      <Button look={workbench.passed ? 'plain' : 'primary'} disabled={!commands.canSubmit} onClick={commands.submit}>
        Submit
      </Button>
      <EndButton workbench={workbench} ending={ending} />
    </footer>
  );
}

function EndButton({ workbench, ending }: Omit<ButtonsProps, 'commands'>) {
  if (workbench.controls.attempt?.exam)
    return (
      <Button
        look={workbench.passed ? 'primary' : 'ghost'}
        disabled={workbench.examIsOver}
        onClick={() => ending.ask('finish')}
      >
        {endings.finishExam.act}
      </Button>
    );
  if (workbench.passed)
    return (
      <Button look="primary" aria-disabled={ending.busy} onClick={() => void ending.finish()}>
        {ending.busy ? endings.finish.underWay : endings.finish.act}
      </Button>
    );
  if (workbench.controls.attempt?.mode === 'practice') return null;
  if (workbench.aboutHref)
    return (
      <Link className={buttonClass({ look: 'ghost' })} href={workbench.aboutHref}>
        Start again
      </Link>
    );
  return (
    <Button look="ghost" onClick={() => ending.ask('end')}>
      End
    </Button>
  );
}
