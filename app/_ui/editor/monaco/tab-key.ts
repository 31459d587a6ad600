/** What the Tab key does in the editor, so that a keyboard user who is stuck there learns the way out. Client only. */
import { TabFocus } from 'monaco-editor/editor/browser/config/tabFocus.js';
import { monaco } from './monaco.ts';

/** `kept`: the last key was Tab, and the focus stayed in the editor. */
export type TabState = 'indents' | 'kept' | 'moves-focus';

/** This is Monaco's global switch for all editors. The editor option of the same name does not reflect it. */
export const tabMovesFocus = (): boolean => TabFocus.getTabFocusMode();

/** Reports the state now, and after every key. */
export function watchTab(
  editor: monaco.editor.IStandaloneCodeEditor,
  onTab: (state: TabState) => void,
): monaco.IDisposable {
  const tell = (otherwise: TabState) => onTab(tabMovesFocus() ? 'moves-focus' : otherwise);
  // On a Mac, Monaco's own key for the switch needs Shift too.
  if (navigator.userAgent.includes('Macintosh'))
    editor.addCommand(monaco.KeyMod.WinCtrl | monaco.KeyCode.KeyM, () => TabFocus.setTabFocusMode(!tabMovesFocus()));
  editor.onKeyDown(({ keyCode }) => tell(keyCode === monaco.KeyCode.Tab ? 'kept' : 'indents'));
  editor.onDidBlurEditorText(() => tell('indents'));
  tell('indents');
  return TabFocus.onDidChangeTabFocus(() => tell('indents'));
}
