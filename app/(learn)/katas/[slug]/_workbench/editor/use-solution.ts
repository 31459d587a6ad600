'use client';
/** The learner's work in the editor: one source per language, the prose beside them, and whether all of it is saved. */
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { limitedFunctionIn } from '#content/source/line-limit.ts';
import { lineLimitOf } from '#content/catalogue.ts';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { DraftContent, ServerDraft } from '#ui/draft/draft-sync.ts';
import type { CopyOwner } from '#ui/draft/local-copy.ts';
import { useDraft } from '#ui/draft/use-draft.ts';
import { filesOf } from '#ui/editor/files/editor-files.ts';
import type { FormatReport } from '#ui/editor/checks/format-report.ts';
import { knowsLanguage } from '#ui/editor/load-editor.ts';
import type { EditorHandle, EditorOptions, Materials } from '#ui/editor/mount/mount-editor.ts';
import type { EditorSettings } from '#ui/editor/monaco/settings.ts';
import type { TabState } from '#ui/editor/monaco/tab-key.ts';
import type { TypeState } from '#ui/editor/checks/type-state.ts';
import { useLanguageScript } from '#ui/editor/use-language-script.ts';

export interface SolutionSettings {
  owner: CopyOwner;
  kata: { slug: string; languages: readonly Language[] };
  server: ServerDraft | null;
  work: Work;
  /** Only for the languages whose texts have arrived. */
  materials: Partial<Record<Language, Materials>>;
  pasteOff: boolean;
  onAttempt(news: AttemptNews): void;
}

export interface Cursor {
  line: number;
  column: number;
}

export function useSolution({ owner, kata, server, work, materials, pasteOff, onAttempt }: SolutionSettings) {
  const editor = useRef<EditorHandle | null>(null);
  /** The same as `editor.current`, for effects that must run once the editor exists. */
  const [mounted, setMounted] = useState<EditorHandle | null>(null);
  // The draft of a kata with code always has a language; only the types allow for prose.
  const first = work.language ?? kata.languages[0]!;
  const [language, setLanguage] = useState(first);
  const [written, setWritten] = useState(work.sources);
  const [prose, setProse] = useState(work.prose);
  const [cursor, setCursor] = useState<Cursor>({ line: 1, column: 1 });
  const [tab, setTab] = useState<TabState>('indents');
  const [types, setTypes] = useState<TypeState>(filesOf[first].script ? startingIn(first) : { kind: 'starting' });
  const [format, setFormat] = useState<FormatReport | null>(null);
  const [pasteRefused, setPasteRefused] = useState(false);
  /** Whether the editor shows text that this browser recovered after a crash. */
  const [recovered, setRecovered] = useState(false);
  /** True while the editor receives another editor's text, which must not count as the learner's change. */
  const given = useRef(false);

  const scriptFailed = useLanguageScript(mounted && language);
  /** Undefined until both the language's texts and its script have arrived. */
  const materialsOf = (of: Language) => (knowsLanguage(of) ? materials[of] : undefined);
  const arrived = materialsOf(language);
  /** The place to reveal once the chosen language arrives. */
  const wantedPlace = useRef<{ line: number; column?: number } | null>(null);
  useLayoutEffect(() => {
    if (!mounted || !arrived) return;
    mounted.show(language, arrived);
    if (wantedPlace.current) mounted.reveal(wantedPlace.current.line, wantedPlace.current.column);
    wantedPlace.current = null;
  }, [mounted, language, arrived]);
  /** The caller may use the editor before the next render, so this switches at once if it can. */
  const switchTo = (chosen: Language) => {
    setLanguage(chosen);
    wantedPlace.current = null;
    const its = materialsOf(chosen);
    if (its) editor.current?.show(chosen, its);
  };

  const show = (content: DraftContent, beside: Work['sources']) => {
    given.current = true;
    try {
      const shown = content.language ?? first;
      switchTo(shown);
      for (const of of kata.languages) {
        const source = of === shown ? content.source : beside[of];
        if (source !== undefined && editor.current?.source(of) !== source) editor.current?.take(of, source);
      }
      if (content.prose) setProse(content.prose);
    } finally {
      given.current = false;
    }
  };
  const draft = useDraft({ owner, server, work, show, onAttempt });
  const { checking } = draft;
  useEffect(() => editor.current?.lock(checking), [checking]);
  const changed = useRef(draft.changed);
  changed.current = draft.changed;

  /** Called in the browser once Monaco has loaded. Storage cannot be read any earlier. */
  const editorOptions = async (settings: EditorSettings): Promise<EditorOptions | null> => {
    const opened = await draft.open();
    if (!opened) return null;
    const shown = opened.shown ?? first;
    // If that language has yet to arrive, the editor waits for it in one that has.
    const opening = [shown, ...kata.languages].find(materialsOf)!;
    const limit = lineLimitOf(kata.slug);
    setWritten(opened.sources);
    setLanguage(shown);
    setProse(opened.prose);
    setRecovered(opened.recovered);
    return {
      slug: kata.slug,
      language: opening,
      materials: materialsOf(opening)!,
      sources: opened.sources,
      pasteOff,
      counted: (of) => limit && limitedFunctionIn(of, limit),
      settings,
      onChange: (of, source) => {
        setWritten((before) => ({ ...before, [of]: source }));
        setPasteRefused(false);
        setFormat((report) => (report?.source === source ? report : null));
        if (!given.current) changed.current({ language: of, source });
      },
      onCursor: (line, column) => setCursor({ line, column }),
      onTab: setTab,
      onTypes: setTypes,
      onFormat: (report) => {
        setFormat(report);
        setPasteRefused(false);
      },
      onPasteRefused: () => setPasteRefused(true),
    };
  };

  const onReady = useCallback((handle: EditorHandle) => {
    editor.current = handle;
    setMounted(handle);
  }, []);

  const choose = (chosen: Language) => {
    switchTo(chosen);
    draft.look(chosen);
  };

  /** Switches to a language and selects one of its lines. */
  const reveal = (of: Language, line: number, column?: number) => {
    if (of !== language) choose(of);
    if (materialsOf(of)) editor.current?.reveal(line, column);
    else wantedPlace.current = { line, column };
  };

  const write = (change: Prose) => {
    const next = { ...prose, ...change };
    setProse(next);
    setPasteRefused(false);
    draft.changed({ prose: next });
  };

  const sources = Object.values(materials).reduce((all, { starters }) => ({ ...starters, ...all }), written);
  const isOpen = mounted !== null && !checking;
  const awaited = mounted && !arrived ? { failed: scriptFailed } : null;
  return {
    editor,
    mounted,
    /** Whether the learner can choose a language and write prose. */
    isOpen,
    /** Whether they can also work on the code. */
    ready: isOpen && !awaited,
    /** Set while the editor waits for the chosen language. */
    awaited,
    /** The page's own language. */
    first,
    editorOptions,
    onReady,
    language,
    choose,
    reveal,
    starter: arrived?.starters[language] ?? '',
    source: sources[language],
    sources,
    prose,
    write,
    draft,
    recovered,
    cursor,
    tab,
    types: awaited ? startingIn(language) : types,
    /** The result of formatting, until the next change. */
    format: format && format.source === sources[language] ? format.outcome : null,
    pasteOff,
    pasteRefused,
    refusePaste: () => setPasteRefused(true),
  };
}

const startingIn = (language: Language): TypeState => ({ kind: 'starting', checker: languageTraits[language].name });

/** The argument in a draft's prose; empty if there is none. */
export function argumentOf(prose: Prose | null): string {
  const argument = prose?.['argument'];
  return typeof argument === 'string' ? argument : '';
}

export type Solution = ReturnType<typeof useSolution>;
