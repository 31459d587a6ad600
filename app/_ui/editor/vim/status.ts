/** monaco-vim's status bar, fitted to the editor's footer. Client only. */
import { StatusBar } from 'monaco-vim';

type Editor = ConstructorParameters<typeof StatusBar>[1];

const visualNames: Partial<Record<string, string>> = { linewise: 'Visual line', blockwise: 'Visual block' };

export class VimStatus extends StatusBar {
  readonly #node: HTMLElement;
  readonly #focus: { returns: boolean };

  constructor(node: HTMLElement, editor: Editor) {
    // The bar focuses the editor whenever its command line closes, even if the learner has just moved on or turned vim
    // off.
    const focus = { returns: true };
    super(node, { focus: () => focus.returns && editor?.focus() } as Editor);
    this.#node = node;
    this.#focus = focus;
    // In order: the mode, the command line, a message, the keys of an unfinished command.
    for (const index of [0, 2]) node.children[index]?.setAttribute('aria-live', 'polite');
  }

  override setMode({ mode, subMode = '' }: { mode: string; subMode?: string }): void {
    this.setText(visualNames[subMode] ?? mode.charAt(0).toUpperCase() + mode.slice(1));
  }

  /** Vim reports Escape only after it has finished the command, so the key would stay on show. */
  override setKeyBuffer(keys: string): void {
    super.setKeyBuffer(keys.replace(/^.*<Esc>/, ''));
  }

  override setSec(...[text, callback, options]: Parameters<StatusBar['setSec']>): () => void {
    const onBlur = ({ relatedTarget }: FocusEvent, close: () => void) => {
      if (relatedTarget === null) return;
      this.#focus.returns = false;
      close();
      this.#focus.returns = true;
    };
    const close = super.setSec(text, callback, { ...options, onBlur });
    this.#node.querySelector('input')?.setAttribute('aria-label', 'Vim command');
    return close;
  }

  /** Called with true as vim starts, and with false as it stops. The base class's constructor also calls it. */
  override toggleVisibility(visible: boolean): void {
    if (#focus in this) this.#focus.returns = visible;
  }
}
