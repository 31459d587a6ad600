'use client';
/** The sentence's field. It counts as the server does, and saves a draft until the learner submits. */
import { Check, CircleDashed } from 'lucide-react';
import { usePathname, useRouter } from 'next/navigation';
import { useId } from 'react';
import { checkSentence, explanationWords } from '#content/prose/explanations.ts';
import { countSentences, countWords } from '#content/prose/prose.ts';
import type { StandaloneText } from '#contract/attempt/draft.ts';
import { counted } from '#contract/text/counted.ts';
import { submitExplanation } from '#server/work/writing/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { OfflineBar } from '#ui/desk/offline-bar.tsx';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import { useCaughtKeys } from '#ui/keyboard/use-shortcuts.ts';
import { ProseDiverged } from '#ui/prose/drafting/prose-diverged.tsx';
import { textShape } from '#ui/prose/drafting/prose-shape.ts';
import { StandaloneNotes } from '#ui/prose/drafting/standalone-notes.tsx';
import { useStandaloneWriting } from '#ui/prose/drafting/use-standalone-writing.ts';
import { Status } from '#ui/signs/status.tsx';
import { SavedBeside } from '../_written/saved-beside.tsx';

interface SentenceFormProps {
  account: string;
  kata: string;
  text: StandaloneText;
  draft: ServerDraft | null;
  /** The version to revise; empty before the first. */
  before: string;
  primary: boolean;
}

/** Counting a megabyte on every keystroke would stall the page, and the server refuses that much anyway. */
const countedLimit = 20_000;

const shape = textShape('sentence', 'Your sentence');

export function SentenceForm({ account, kata, text, draft: server, before, primary }: SentenceFormProps) {
  const id = useId();
  const router = useRouter();
  const path = usePathname();
  // A version's own address goes on showing that version.
  const isAtOldVersion = text.kind === 'again' && path === `/writings/${text.writing}`;
  const work = useStandaloneWriting({
    account,
    text,
    server,
    begin: shape.write([before]),
    submit: (prose, revision) => submitExplanation({ kata, sentence: shape.read(prose)[0], revision }),
    onSubmitted: isAtOldVersion ? undefined : () => router.refresh(),
  });
  const { draft, sending } = work;
  const sentence = shape.read(work.prose)[0]!;
  const check = checkSentence(sentence);
  const ready = check.kind === 'ready';
  useCaughtKeys({ 'Ctrl+Enter': () => void work.submit() });
  const { least, most } = explanationWords;
  return (
    <>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void work.submit();
        }}
      >
        <StandaloneNotes work={work} to={`/explanations/${kata}`} />
        <label htmlFor={id} className="field-label">
          Your sentence
        </label>
        <textarea
          id={id}
          className="plain-answer min-h-24"
          dir="auto"
          spellCheck
          value={sentence}
          readOnly={!work.open}
          aria-describedby={`${id}-check`}
          onChange={({ target }) => work.write(() => shape.write([target.value]))}
        />
        <p className="answer-meta mt-2 items-center" id={`${id}-check`}>
          <Status
            tone={ready ? 'held' : sentence === '' ? 'none' : 'caution'}
            glyph={ready ? Check : CircleDashed}
            small
          >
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
          <Button
            type="submit"
            look={primary ? 'primary' : 'plain'}
            disabled={!work.open}
            aria-keyshortcuts="Control+Enter"
          >
            {sending ? 'Submitting' : 'Submit sentence'}{' '}
            <kbd className="max-wide:hidden" translate="no">
              Ctrl ↵
            </kbd>
          </Button>
          <SavedBeside draft={draft} standalone="submitted" />
        </p>
        {/* At the bottom, so that nothing moves when it appears. */}
        <div className="mt-4">
          <OfflineBar draft={draft} />
        </div>
      </form>
      <ProseDiverged draft={draft} what="sentence" shape={shape} />
    </>
  );
}
