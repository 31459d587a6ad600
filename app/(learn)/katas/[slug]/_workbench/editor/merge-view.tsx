'use client';
/**
 * Compares their draft with this editor's, which the learner can edit into the version to keep. Side by side, or inline
 * on a narrow screen.
 */
import { useRef, useState } from 'react';
import { languageTraits } from '#contract/language/languages.ts';
import { Button } from '#ui/controls/button.tsx';
import type { DraftContent } from '#ui/draft/draft-sync.ts';
import { DiffEditor } from '#ui/editor/diff-editor.tsx';
import type { CopiedTexts } from '#ui/exam/copied-texts.ts';
import { usePasteGuard } from './use-paste-guard.ts';
import { argumentOf } from './use-solution.ts';

interface MergeViewProps {
  theirs: DraftContent;
  mine: DraftContent;
  copied: CopiedTexts | null;
  taking: boolean;
  onKeep(merged: DraftContent): void;
  onTakeTheirs(): void;
}

type Part = 'code' | 'argument';
const partNames: Record<Part, string> = { code: 'Code', argument: 'Argument' };

export function MergeView({ theirs, mine, copied, taking, onKeep, onTakeTheirs }: MergeViewProps) {
  const texts = {
    code: { left: theirs.source, right: mine.source },
    argument: { left: argumentOf(theirs.prose), right: argumentOf(mine.prose) },
  };
  const parts = (['code', 'argument'] as const).filter((part) => texts[part].left !== texts[part].right);
  const [shown, setShown] = useState<Part>(parts[0] ?? 'code');
  const merged = useRef({ code: mine.source, argument: argumentOf(mine.prose) });
  const paste = usePasteGuard(copied);
  const keep = () => {
    const { code, argument } = merged.current;
    const prose = argument === argumentOf(mine.prose) ? mine.prose : { ...mine.prose, argument };
    onKeep({ language: mine.language, source: code, prose });
  };
  return (
    <>
      <div className="mt-3 flex items-center gap-3 text-12 text-ink-3">
        <span className="flex-1">
          − Saved elsewhere
          {theirs.language && theirs.language !== mine.language && `, ${languageTraits[theirs.language].name}`}
        </span>
        {parts.length > 1 && (
          <span className="segmented" role="group" aria-label="Content to compare">
            {parts.map((part) => (
              <button key={part} type="button" aria-pressed={shown === part} onClick={() => setShown(part)}>
                {partNames[part]}
              </button>
            ))}
          </span>
        )}
        <span className="flex-1 text-right">+ In this tab (editable)</span>
      </div>
      {(parts.length > 0 ? parts : (['code'] as const)).map((part) => (
        <div key={part} className={`mt-2 flex min-h-0 flex-1 border border-line ${shown === part ? '' : 'hidden'}`}>
          <DiffEditor
            options={{
              ...texts[part],
              language: (part === 'code' ? mine.language : null) ?? 'markdown',
              leftLanguage: part === 'code' ? theirs.language : null,
              editable: true,
              pasteGuard: paste.guard,
              onChange: (right) => {
                merged.current = { ...merged.current, [part]: right };
                paste.clearRefusal();
              },
            }}
          />
        </div>
      ))}
      <p className="mt-4 flex flex-wrap gap-2">
        <Button look="primary" disabled={taking} onClick={keep}>
          Keep merged text
        </Button>
        <Button disabled={taking} onClick={onTakeTheirs}>
          Use other version
        </Button>
        <Button disabled={taking} onClick={() => onKeep(mine)}>
          Keep my original
        </Button>
        <span className="self-center text-13 text-ochre" role="status">
          {paste.refusal}
        </span>
      </p>
    </>
  );
}
