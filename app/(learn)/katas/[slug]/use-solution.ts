'use client';
/** The learner's work in the editor: one source per language, the prose beside them, and whether all of it is saved. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { lineLimitOf } from '../../../../content/source/line-limit.ts';
import type { AttemptNews } from '../../../../contract/attempt-events.ts';
import type { Prose } from '../../../../contract/draft.ts';
import { languages, type Language } from '../../../../contract/languages.ts';
import type { Work } from '../../../../contract/newest-draft.ts';
import type { DraftContent, ServerDraft } from '../../../_ui/draft/draft-sync.ts';
import type { CopyOwner } from '../../../_ui/draft/local-copy.ts';
import { useDraft } from '../../../_ui/draft/use-draft.ts';
import { standInContract } from '../../../_ui/editor/contract.ts';
import type { FormatReport } from '../../../_ui/editor/format-report.ts';
import type { EditorHandle, EditorOptions } from '../../../_ui/editor/mount-editor.ts';
import type { EditorSettings } from '../../../_ui/editor/settings.ts';
import type { TabState } from '../../../_ui/editor/tab-key.ts';
import type { TypeState } from '../../../_ui/editor/type-state.ts';

export interface SolutionSettings {
  owner: CopyOwner;
  kata: { slug: string; languages: readonly Language[] };
  server: ServerDraft | null;
  work: Work;
  /** The text of the kata's contract per language; empty if they are hidden. */
  contracts: Partial<Record<Language, string>>;
  pasteOff: boolean;
  onAttempt(news: AttemptNews): void;
}

export interface Cursor {
  line: number;
  column: number;
}

export function useSolution({ owner, kata, server, work, contracts, pasteOff, onAttempt }: SolutionSettings) {
  const editor = useRef<EditorHandle | null>(null);
  /** The same as `editor.current`, for effects that must run once the editor exists. */
  const [mounted, setMounted] = useState<EditorHandle | null>(null);
  // The draft of a kata with code always has a language; only the types allow for prose.
  const first = work.language ?? kata.languages[0]!;
  const [language, setLanguage] = useState(first);
  const [sources, setSources] = useState(work.sources);
  const [prose, setProse] = useState(work.prose);
  const [cursor, setCursor] = useState<Cursor>({ line: 1, column: 1 });
  const [tab, setTab] = useState<TabState>('indents');
  const [types, setTypes] = useState<TypeState>({ kind: 'starting' });
  const [format, setFormat] = useState<FormatReport | null>(null);
  const [pasteRefused, setPasteRefused] = useState(false);
  /** Whether the editor shows text that this browser recovered after a crash. */
  const [recovered, setRecovered] = useState(false);
  /** True while the editor receives another editor's text, which must not count as the learner's change. */
  const given = useRef(false);

  const show = (content: DraftContent, beside: Work['sources']) => {
    given.current = true;
    try {
      const shown = content.language ?? first;
      setLanguage(shown);
      editor.current?.show(shown);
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
    const all = everySource(opened.sources);
    setSources(opened.sources);
    setLanguage(shown);
    setProse(opened.prose);
    setRecovered(opened.recovered);
    return {
      contract: { slug: kata.slug, api: contracts.typescript ?? standInFor(kata.slug, all), python: contracts.python },
      languages: kata.languages,
      language: shown,
      sources: all,
      pasteOff,
      counted: lineLimitOf(kata.slug)?.function ?? null,
      settings,
      onChange: (of, source) => {
        setSources((before) => ({ ...before, [of]: source }));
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
    setLanguage(chosen);
    editor.current?.show(chosen);
    draft.look(chosen);
  };

  const write = (change: Prose) => {
    const next = { ...prose, ...change };
    setProse(next);
    setPasteRefused(false);
    draft.changed({ prose: next });
  };

  return {
    editor,
    mounted,
    ready: mounted !== null && !checking,
    editorOptions,
    onReady,
    language,
    choose,
    source: sources[language],
    sources,
    prose,
    write,
    draft,
    recovered,
    cursor,
    tab,
    types,
    /** The result of formatting, until the next change. */
    format: format && format.source === sources[language] ? format.outcome : null,
    pasteOff,
    pasteRefused,
    refusePaste: () => setPasteRefused(true),
  };
}

const everySource = (sources: Work['sources']) =>
  Object.fromEntries(languages.map((language) => [language, sources[language] ?? ''])) as Record<Language, string>;

/** Builds a stand-in for a hidden contract from the first source that imports types from it. */
const standInFor = (slug: string, sources: Record<Language, string>): string =>
  languages.map((language) => standInContract(slug, sources[language])).find((contract) => contract !== '') ?? '';

/** The argument in a draft's prose; empty if there is none. */
export function argumentOf(prose: Prose | null): string {
  const argument = prose?.['argument'];
  return typeof argument === 'string' ? argument : '';
}

export type Solution = ReturnType<typeof useSolution>;
