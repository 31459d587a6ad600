/** All that a workbench knows of its editor: what it passes in, what it hears, and what it can ask for. */
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Language } from '#contract/language/languages.ts';
import type { FormatReport } from '../checks/format-report.ts';
import type { TypeState } from '../checks/type-state.ts';
import type { PasteGuard } from '../monaco/paste-guard.ts';
import type { EditorSettings } from '../monaco/settings.ts';
import type { TabState } from '../monaco/tab-key.ts';
import type { VimOptions } from '../vim/vim.ts';

/** A verdict's remark on a source line, shown alongside the language service's markers. */
interface LineRemark {
  /** From 1. */
  line: number;
  column?: number;
  message: string;
}

interface EditorListeners {
  onChange(language: Language, source: string): void;
  onCursor(line: number, column: number): void;
  onTab(state: TabState): void;
  onTypes(state: TypeState): void;
  onFormat(report: FormatReport): void;
}

/** What a kata gives the editor for one family of languages. */
export interface Materials {
  /** From memory, it has no comments. */
  contract: string;
  /** For each language in which the learner has written nothing. */
  starters: Work['sources'];
}

export interface EditorHandle {
  /** `loadEditor` must have loaded the language. */
  show(language: Language, materials: Materials): void;
  /** Undefined if the editor has neither the learner's text nor a starter. */
  source(language: Language): string | undefined;
  /** Replaces the shown source in one undo step. */
  replace(source: string): void;
  /** Shows a source that was saved elsewhere. Ctrl Z does not undo this, and `onChange` does not report it. */
  take(language: Language, source: string): void;
  undo(): void;
  /** Formats the source in one undo step, and tells `onFormat` how it went. */
  format(): void;
  configure(settings: EditorSettings): void;
  startVim(options: VimOptions): void;
  stopVim(): void;
  /** Makes the editor read-only, or editable again. */
  lock(locked: boolean): void;
  /** Selects a line and scrolls to it. */
  reveal(line: number, column?: number): void;
  /** Marks lines of the shown source. */
  remark(remarks: readonly LineRemark[]): void;
  clearRemarks(): void;
  focus(): void;
  dispose(): void;
}

export interface EditorOptions extends EditorListeners {
  /** The slug by which the site knows the kata. */
  kata: string;
  /** The one by which code imports its contract. An own kata's is its name. */
  slug: string;
  /** The language to show first, and its materials. */
  language: Language;
  materials: Materials;
  sources: Work['sources'];
  /** Null if anything may be pasted. */
  pasteGuard: PasteGuard | null;
  /** The function whose length the judge limits, if any. */
  counted(language: Language): string | null;
  settings: EditorSettings;
}
