/** The part of CodeMirror's vim that is used here. monaco-vim's types leave it out. Client only. */
import { VimMode } from 'monaco-vim';
import type { monaco } from '../monaco/monaco.ts';

interface ExParameters {
  args?: string[];
  argString?: string;
  /** The range, with lines counted from 0. */
  line?: number;
  lineEnd?: number;
}

/** What Vim remembers of the last insertion. */
export interface MacroState {
  isPlaying: boolean;
  lastInsertModeChanges: { changes: unknown[] };
}

interface GlobalState {
  macroModeState: MacroState;
  /** The last search. */
  query?: RegExp | null;
  lastSubstituteReplacePart?: string;
}

/** One editor's state. */
export interface VimState {
  insertMode: boolean;
  visualMode: boolean;
  /** The column that vertical motions aim for; infinite after `$`. */
  lastHPos: number;
  inputState: { keyBuffer: string | string[]; operator: string | null; registerName: string | null };
}

type Action = (vim: VimMode, given: { selectedCharacter: string; repeat: number }, state: VimState) => void;

export const { Vim } = VimMode as unknown as {
  Vim: {
    resetVimGlobalState_(): void;
    getVimGlobalState_(): GlobalState;
    maybeInitVimState_(vim: VimMode): VimState;
    getRegisterController(): {
      getRegister(name: string): { toString(): string };
      pushText(register: string | undefined, operator: 'yank', text: string, linewise: boolean): void;
    };
    mapclear(): void;
    map(keys: string, toKeys: string, mode?: string): void;
    defineEx(name: string, prefix: string, run: (vim: VimMode, parameters: ExParameters, mode?: string) => void): void;
    defineAction(name: string, run: Action): void;
    handleKey(vim: VimMode, key: string): void;
    exitVisualMode(vim: VimMode, moveHead: boolean): void;
  };
};

export const editorOf = (vim: VimMode): monaco.editor.ICodeEditor =>
  (vim as unknown as { editor: monaco.editor.ICodeEditor }).editor;
