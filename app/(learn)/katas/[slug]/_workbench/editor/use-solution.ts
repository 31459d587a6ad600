'use client';
/** Connects the code editor to the draft: typing goes into the draft, and text from elsewhere into the editor. */
import { useContext, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { limitedFunctionIn } from '#content/source/line-limit.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { languages, type Language } from '#contract/language/languages.ts';
import type { SavedWork } from '#ui/draft/newest-known.ts';
import type { EditorDraft } from '#ui/draft/use-draft.ts';
import type { FormatReport } from '#ui/editor/checks/format-report.ts';
import { askedBy, type TypeState } from '#ui/editor/checks/type-state.ts';
import { knowsLanguage } from '#ui/editor/load-editor.ts';
import { guardFields } from '#ui/editor/monaco/paste-guard.ts';
import type { EditorSettings } from '#ui/editor/monaco/settings.ts';
import type { TabState } from '#ui/editor/monaco/tab-key.ts';
import type { EditorHandle, EditorOptions, Materials } from '#ui/editor/mount/editor-handle.ts';
import { useLanguageScript } from '#ui/editor/use-language-script.ts';
import { InExam } from '#ui/exam/in-exam.ts';
import { useCopiedTexts } from '#ui/exam/use-copied-texts.ts';
import { usePasteGuard } from './use-paste-guard.ts';

export interface SolutionSettings {
  kata: Pick<Kata, 'slug' | 'own' | 'languages' | 'lineLimit'>;
  /** The work in the page's latest render. */
  rendered: SavedWork;
  /** Only for the languages whose texts have arrived. */
  materials: Partial<Record<Language, Materials>>;
  /** The attempt's id, while it runs from memory. */
  fromMemory: string | null;
  /** Stops all editing, while saving goes on. */
  readOnly?: boolean;
}

export function useSolution(draft: EditorDraft, { kata, rendered, materials, fromMemory, readOnly }: SolutionSettings) {
  const [editor, setEditor] = useState<EditorHandle | null>(null);
  // The draft of a kata with code always has a language; only the types allow for prose.
  const first = rendered.work.language ?? kata.languages[0]!;
  const language = draft.shown ?? first;
  const [cursor, setCursor] = useState({ line: 1, column: 1 });
  const [tab, setTab] = useState<TabState>('indents');
  const [types, setTypes] = useState<TypeState>(starting);
  const [format, setFormat] = useState<FormatReport | null>(null);
  const copiedInExam = useContext(InExam);
  const copied = useCopiedTexts(copiedInExam ? null : fromMemory) ?? copiedInExam;
  const { guard: pasteGuard, refusal: pasteRefusal, clearRefusal } = usePasteGuard(copied);
  // A text that was pasted into any other field could be copied from there as the learner's own.
  useEffect(() => (pasteGuard ? guardFields(window, pasteGuard, { capture: false }) : undefined), [pasteGuard]);

  const scriptFailed = useLanguageScript(editor && language);
  /** Undefined until both the language's texts and its script have arrived. */
  const materialsOf = (of: Language) => (knowsLanguage(of) ? materials[of] : undefined);
  const arrived = materialsOf(language);
  /** The place to reveal once the chosen language arrives. */
  const wantedPlace = useRef<{ language: Language; line: number; column?: number } | null>(null);
  useLayoutEffect(() => {
    if (!editor || !arrived) return;
    editor.show(language, arrived);
    const place = wantedPlace.current;
    if (place?.language === language) editor.reveal(place.line, place.column);
    wantedPlace.current = null;
  }, [editor, language, arrived]);

  const { current, loads, stage } = draft;
  useLayoutEffect(() => {
    for (const of of languages) {
      const source = current().work.sources[of];
      if (source !== undefined && editor?.source(of) !== source) editor?.take(of, source);
    }
  }, [editor, current, loads]);
  const isLocked = stage !== 'open' || readOnly === true;
  useLayoutEffect(() => editor?.lock(isLocked), [editor, isLocked]);

  /** Called in the browser once Monaco has loaded. Storage cannot be read any earlier. */
  const editorOptions = async (settings: EditorSettings): Promise<EditorOptions | null> => {
    await draft.open(rendered);
    const opened = current();
    if (opened.stage === 'unopened') return null;
    // If that language has yet to arrive, the editor waits for it in one that has.
    const opening = [opened.shown ?? first, ...kata.languages].find(materialsOf)!;
    const limit = kata.lineLimit ?? null;
    return {
      kata: kata.slug,
      slug: kata.own?.name ?? kata.slug,
      language: opening,
      materials: materialsOf(opening)!,
      sources: opened.work.sources,
      pasteGuard,
      counted: (of) => limit && limitedFunctionIn(of, limit),
      settings,
      onChange: (of, source) => {
        draft.writeSource(of, source);
        clearRefusal();
        setFormat((report) => (report?.source === source ? report : null));
      },
      onCursor: (line, column) => setCursor({ line, column }),
      onTab: setTab,
      onTypes: setTypes,
      onFormat: (report) => {
        setFormat(report);
        clearRefusal();
      },
    };
  };

  /** The caller may use the editor before the next render, so this switches at once if it can. */
  const choose = (chosen: Language) => {
    draft.show(chosen);
    wantedPlace.current = null;
    const its = materialsOf(chosen);
    if (its) editor?.show(chosen, its);
  };

  /** Switches to a language and selects one of its lines. */
  const reveal = (of: Language, line: number, column?: number) => {
    if (of !== language) choose(of);
    if (materialsOf(of)) editor?.reveal(line, column);
    else wantedPlace.current = { language: of, line, column };
  };

  const write = (change: Prose) => {
    draft.writeProse((before) => ({ ...before, ...change }));
    clearRefusal();
  };

  const sources = Object.values(materials).reduce((all, { starters }) => ({ ...starters, ...all }), draft.work.sources);
  const starter = arrived?.starters[language] ?? '';
  const isOpen = editor !== null && !isLocked;
  const awaited = editor && !arrived ? { failed: scriptFailed } : null;
  return {
    editor,
    /** Whether the learner can choose a language and write prose. */
    isOpen,
    /** Whether they can also work on the code. */
    ready: isOpen && !awaited,
    /** Set while the editor waits for the chosen language. */
    awaited,
    /** The page's own language. */
    first,
    editorOptions,
    setEditor,
    language,
    choose,
    reveal,
    starter,
    source: sources[language],
    sources,
    prose: draft.work.prose,
    write,
    draft,
    cursor,
    tab,
    types: awaited ? starting : askedBy(starter, types),
    /** The result of formatting, until the next change. */
    format: format && format.source === sources[language] ? format.outcome : null,
    /** The only texts that may be pasted. Null if any may. */
    copied,
    pasteGuard,
    /** Why the last paste was refused, until the next change. */
    pasteRefusal,
  };
}

const starting: TypeState = { kind: 'starting' };

/** The argument in a draft's prose; empty if there is none. */
export function argumentOf(prose: Prose | null): string {
  const argument = prose?.['argument'];
  return typeof argument === 'string' ? argument : '';
}

export type Solution = ReturnType<typeof useSolution>;
