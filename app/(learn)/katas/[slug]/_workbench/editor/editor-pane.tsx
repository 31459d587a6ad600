'use client';
/** The editor, with its language choice, menu, argument and status line. */
import { Info } from 'lucide-react';
import { useState, type ReactNode, type Ref } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { languageSchema, fileNameIn, languageTraits, type Language } from '#contract/language/languages.ts';
import { panelItem } from '#ui/controls/disclosure.tsx';
import { CodeEditor } from '#ui/editor/code-editor.tsx';
import { Select } from '#ui/controls/select.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { AwaitedLanguage } from '../texts/awaited-language.tsx';
import { ArgumentEditor } from './argument-editor.tsx';
import { EditorFoot } from './editor-foot.tsx';
import { EditorMenu } from './editor-menu.tsx';
import { ResetDialog } from './reset-dialog.tsx';
import { TypesLine } from './types-line.tsx';
import { useEditorMenu } from './use-editor-menu.ts';
import { argumentOf, type Solution } from './use-solution.ts';

/** A kata with an argument switches the pane between that and the code. */
export interface EditorTabs {
  shown: 'code' | 'argument';
  onShow(tab: 'code' | 'argument'): void;
  argumentField: Ref<HTMLTextAreaElement>;
}

interface EditorPaneProps {
  solution: Solution;
  kata: Kata;
  /** Those in the menu. */
  languages: readonly Language[];
  /** Set if the chosen language earns no points, or is not on offer. */
  warning: string | undefined;
  /** Whether the language's texts wait for the server. */
  unreachable: boolean;
  tabs: EditorTabs;
  argumentIsForfeit: boolean;
  /** Whether the viewer is open over it. */
  covered: boolean;
  /** The workbench's own command in the editor's menu. */
  menuItem?: ReactNode;
}

export function EditorPane(props: EditorPaneProps) {
  const { solution, kata, languages, warning, unreachable, tabs, covered, menuItem } = props;
  const { language, editor, ready, starter, awaited } = solution;
  const [asking, setAsking] = useState(false);
  const [wasReset, setWasReset] = useState<Language | null>(null);
  const { shown, onShow, argumentField } = tabs;
  const reset = () => {
    editor?.replace(starter);
    setWasReset(language);
    setAsking(false);
  };
  const undo = () => {
    editor?.undo();
    setWasReset(null);
    editor?.focus();
  };
  const inCode = shown === 'code';
  const { settings, changeSettings, format, vimRef } = useEditorMenu(solution, inCode && !covered);
  const canUndoReset = wasReset === language && solution.source === starter;
  const resetting = canUndoReset
    ? { onClick: undo, disabled: !ready }
    : { onClick: () => setAsking(true), disabled: !ready || solution.source === starter };
  return (
    <section className="pane h-full" aria-label="Editor" id="editor">
      <div className="pane-head pane-head-tight">
        {kata.prose === 'argument' && <TabPair shown={shown} onShow={onShow} />}
        {inCode && <LanguageSelect languages={languages} solution={solution} />}
        <span className="grow truncate text-12 text-ink-3">
          <span className="max-wide:hidden" translate="no">
            {inCode && fileNameIn(language, 'solution')}
          </span>
        </span>
        {inCode && (
          <EditorMenu settings={settings} onChange={changeSettings} onFormat={ready ? format : null}>
            <button type="button" className={panelItem} {...resetting}>
              {canUndoReset ? 'Undo start over' : 'Start over'}
            </button>
            {menuItem}
          </EditorMenu>
        )}
      </div>
      {/* Never unmounted, so Monaco keeps its position, undo history and language service. */}
      <div className={inCode ? 'flex min-h-0 flex-1 flex-col' : 'hidden'}>
        <div role="status">
          {warning && (
            <p className="note note-ochre gap-2 rounded-none py-1.5 wrap-anywhere">
              <Info {...smallIcon} />
              {warning}
            </p>
          )}
        </div>
        <CodeEditor
          language={solution.first}
          options={() => solution.editorOptions(settings)}
          onReady={solution.setEditor}
          cover={awaited && <AwaitedLanguage language={language} failed={awaited.failed || unreachable} />}
        />
        <TypesLine solution={solution} />
        <EditorFoot solution={solution} kata={kata} vimRef={vimRef} />
      </div>
      {!inCode && (
        <ArgumentEditor
          ref={argumentField}
          value={argumentOf(solution.prose)}
          pasteGuard={solution.pasteGuard}
          readOnly={!solution.isOpen}
          isForfeit={props.argumentIsForfeit}
          onChange={(argument) => solution.write({ argument })}
        />
      )}
      {!inCode && solution.pasteRefusal && (
        <p className="pane-foot text-ochre" role="status">
          {solution.pasteRefusal}
        </p>
      )}
      {asking && ready && (
        <ResetDialog file={fileNameIn(language, 'solution')} onReset={reset} onClose={() => setAsking(false)} />
      )}
    </section>
  );
}

function LanguageSelect({ languages, solution }: { languages: readonly Language[]; solution: Solution }) {
  return (
    <Select
      box="flex-none"
      aria-label="Language"
      value={solution.language}
      disabled={!solution.isOpen}
      onChoose={(name) => solution.choose(languageSchema.parse(name))}
    >
      {languages.map((name) => (
        <option key={name} value={name}>
          {languageTraits[name].name}
        </option>
      ))}
    </Select>
  );
}

function TabPair({ shown, onShow }: Omit<EditorTabs, 'argumentField'>) {
  return (
    <span className="segmented" role="group" aria-label="Content to edit">
      {(['code', 'argument'] as const).map((name) => (
        <button key={name} type="button" aria-pressed={shown === name} onClick={() => onShow(name)}>
          {name === 'code' ? 'Code' : 'Argument'}
        </button>
      ))}
    </span>
  );
}
