/** Turns vim keys on and off without loading them in advance. Client only. */
import type { monaco } from './monaco.ts';
import type { startVim } from './vim.ts';

export interface VimSwitch {
  /** Rejects if the script does not load. */
  start(options: Parameters<typeof startVim>[1]): Promise<void>;
  /** Also cancels a start that is still loading. */
  stop(): void;
}

export function vimSwitch(editor: monaco.editor.IStandaloneCodeEditor): VimSwitch {
  let stopVim: (() => void) | null = null;
  let turn = 0;
  const stop = () => {
    turn += 1;
    stopVim?.();
    stopVim = null;
  };
  return {
    async start(options) {
      stop();
      const mine = turn;
      const vim = await import('./vim.ts');
      if (mine === turn) stopVim = vim.startVim(editor, options);
    },
    stop,
  };
}
