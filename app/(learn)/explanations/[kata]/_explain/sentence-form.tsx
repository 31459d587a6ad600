'use client';
/**
 * The field for a one-sentence explanation. It counts as the server does, and saves a draft until the learner submits.
 */
import { Check, CircleDashed } from 'lucide-react';
import { useId } from 'react';
import { checkSentence, explanationWords } from '#content/prose/explanations.ts';
import { countSentences, countWords } from '#content/prose/prose.ts';
import type { StandaloneText } from '#contract/attempt/draft.ts';
import { counted } from '#contract/text/counted.ts';
import { submitExplanation } from '#server/writing/actions.ts';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { OfflineBar } from '#ui/desk/offline-bar.tsx';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import { SavedState } from '#ui/draft/saved-state.tsx';
import { useShortcuts } from '#ui/keyboard/use-shortcuts.ts';
import { ProseDiverged } from '#ui/prose/drafting/prose-diverged.tsx';
import { textShape } from '#ui/prose/drafting/prose-shape.ts';
import { StandaloneNotes } from '#ui/prose/drafting/standalone-notes.tsx';
import { useStandaloneWriting } from '#ui/prose/drafting/use-standalone-writing.ts';
import { Status } from '#ui/signs/status.tsx';
import '#ui/prose/writing.css';

interface SentenceFormProps {
  account: string;
  kata: string;
  text: StandaloneText;
  draft: ServerDraft | null;
}

/** Counting a megabyte on every keystroke would stall the page, and the server refuses that much anyway. */
const countedLimit = 20_000;

const shape = textShape('sentence', 'Your explanation');

export function SentenceForm({ account, kata, text, draft: server }: SentenceFormProps) {
  const id = useId();
  const again = text.kind === 'again';
  useFreshPage();
  const work = useStandaloneWriting({
    account,
    text,
    server,
    begin: shape.write([]),
    submit: (prose, revision) => submitExplanation({ kata, sentence: shape.read(prose)[0], revision }),
  });
  const { draft, sending } = work;
  const sentence = shape.read(work.prose)[0]!;
  const check = checkSentence(sentence);
  const ready = check.kind === 'ready';
  useShortcuts({ submit: () => void work.submit() });
  const { least, most } = explanationWords;
  return (
    <>
      <form
        className="mt-6"
        onSubmit={(event) => {
          event.preventDefault();
          void work.submit();
        }}
      >
        <StandaloneNotes work={work} to={again ? `/writings/${text.writing}` : `/explanations/${kata}`} />
        <label htmlFor={id} className="field-label">
          {again ? 'New explanation' : 'Your explanation'}
        </label>
        <textarea
          id={id}
          className="plain-answer min-h-32"
          dir="auto"
          spellCheck
          value={sentence}
          readOnly={!work.open}
          aria-describedby={`${id}-check`}
          onChange={({ target }) => work.write(() => shape.write([target.value]))}
        />
        <p className="answer-meta mt-2 items-center" id={`${id}-check`}>
          <Status tone={ready ? 'held' : 'caution'} glyph={ready ? Check : CircleDashed} small>
            {ready ? 'One sentence' : check.message}
          </Status>
          {sentence.length <= countedLimit && (
            <span data-count>
              {counted(countSentences(sentence), 'sentence')}, {counted(countWords(sentence), 'word')} ({least}–{most}{' '}
              allowed)
            </span>
          )}
        </p>
        <RefusalNote message={work.refusal && `${work.refusal} Your text is still here.`} className="mt-3" />
        <p className="mt-4 flex items-center gap-3">
          <Button type="submit" look="primary" disabled={!work.open} aria-keyshortcuts="Control+Enter">
            {sending ? 'Submitting' : again ? 'Resubmit' : 'Submit'} <kbd translate="no">Ctrl ↵</kbd>
          </Button>
          <span className="grow" />
          <SavedState draft={draft} standalone="submitted" />
        </p>
        {/* At the bottom, so that nothing moves when it appears. */}
        <div className="mt-4">
          <OfflineBar draft={draft} />
        </div>
      </form>
      <ProseDiverged draft={draft} what="explanation" shape={shape} />
    </>
  );
}
