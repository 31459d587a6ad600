'use client';
/** Run, Submit and End: in the top bar of a wide window, and in the footer of a small one. */
import { Play } from 'lucide-react';
import { Button } from '../../../_ui/button.tsx';
import { smallIcon } from '../../../_ui/icon.ts';
import type { Asking } from './attempt-dialogs.tsx';
import type { BenchCommands } from './use-bench-commands.ts';
import type { BenchState } from './use-bench.ts';

interface ButtonsProps {
  bench: BenchState;
  commands: BenchCommands;
  onAsk(asking: Asking): void;
}

export function BarButtons({ bench, commands, onAsk }: ButtonsProps) {
  return (
    <>
      <Button disabled={!commands.canRun} onClick={commands.run} aria-keyshortcuts="Control+'">
        <Play {...smallIcon} />
        Run <kbd translate="no">Ctrl &#39;</kbd>
      </Button>
      <Button
        look={bench.finished ? 'plain' : 'primary'}
        disabled={!commands.canSubmit}
        onClick={commands.submit}
        aria-keyshortcuts="Control+Enter"
      >
        Submit <kbd translate="no">Ctrl ↵</kbd>
      </Button>
      {bench.controls.attempt?.mode === 'practice' && (
        <Button look="ghost" onClick={() => onAsk('start')}>
          Start the clock
        </Button>
      )}
      <EndButton bench={bench} onAsk={onAsk} />
    </>
  );
}

export function ActionBar({ bench, commands, onAsk }: ButtonsProps) {
  return (
    <footer className="actionbar wide:hidden">
      <Button disabled={!commands.canRun} onClick={commands.run}>
        <Play {...smallIcon} />
        Run
      </Button>
      <Button look={bench.finished ? 'plain' : 'primary'} disabled={!commands.canSubmit} onClick={commands.submit}>
        Submit
      </Button>
      <EndButton bench={bench} onAsk={onAsk} />
    </footer>
  );
}

function EndButton({ bench, onAsk }: Omit<ButtonsProps, 'commands'>) {
  const isOpen = bench.controls.phase === 'open';
  return (
    <Button look={bench.finished ? 'primary' : 'ghost'} onClick={() => onAsk(isOpen ? 'end' : 'start')}>
      {isOpen ? 'End attempt' : 'Start again'}
    </Button>
  );
}
