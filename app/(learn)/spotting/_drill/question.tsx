'use client';
/**
 * One story and the fifteen concepts. A number or letter picks, Enter answers and shows why, and Enter again moves on.
 */
import { useEffect, useLayoutEffect, useRef, useState, useTransition } from 'react';
import type { ConceptId } from '#content/concepts/concept.ts';
import { submitSpotting } from '#server/work/spotting/actions.ts';
import type { SpottingNow } from '#server/work/spotting/queries.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { Choices, Meanings, type Choice } from './choices.tsx';
import { conceptAt } from './concept-keys.ts';
import { dropPlace, keepPlace, type DrillPlace } from './place.ts';
import { Result } from './result.tsx';

interface QuestionProps {
  /** The learner's id. */
  account: string;
  /** The place to start from. */
  begin: DrillPlace;
  /** Moves on to the next story. */
  onNext: () => void;
  concepts: readonly Choice[];
}

const unreachable = {
  kind: 'refused',
  message: 'Couldn’t reach the server. Your answer is still selected. Try again in a moment.',
} as const;

export function Question({ account, begin, concepts, onNext }: QuestionProps) {
  const { spotting } = begin;
  const { question } = spotting;
  const [picked, setPicked] = useState<readonly ConceptId[]>(begin.picked);
  const [result, setResult] = useState(begin.result);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [pending, startTransition] = useTransition();
  const outcome = useRef<HTMLHeadingElement>(null);
  const ready = picked.length === question.picks;

  const pick = (id: ConceptId) => {
    if (result === null) setPicked((before) => withPick(before, id, question.picks));
  };
  const answer = () => {
    if (!ready || pending || result !== null) return;
    startTransition(async () => {
      const answered = await submitSpotting({ vignette: question.id, picked }).catch(() => unreachable);
      // A second transition, so the result never appears before Enter can move on from it.
      startTransition(() => {
        setRefusal(answered.kind === 'refused' ? answered.message : null);
        if (answered.kind === 'answered') setResult(answered);
      });
    });
  };
  const goneOn = useRef(false);
  const goOn = () => {
    goneOn.current = true;
    startTransition(onNext);
  };
  useEffect(() => {
    // Enter may have moved on before this runs, and the place that it dropped must not come back.
    if (goneOn.current) return;
    // Don't keep a story that the server refused, so that a reload clears a story that no longer exists.
    if (refusal === null) keepPlace(sessionStorage, account, { spotting, picked: [...picked], result });
    else dropPlace(sessionStorage, account);
  }, [account, spotting, picked, result, refusal]);

  useEffect(() => outcome.current?.focus(), [result]);
  // A layout effect, so that an immediate key press applies to the story on screen.
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.defaultPrevented || isElsewhere(event.target)) return;
      if (isShortcut(event, 'Enter')) {
        event.preventDefault();
        if (event.repeat) return;
        if (result === null) answer();
        else if (!pending) goOn();
        return;
      }
      const at = conceptAt(event);
      if (at !== undefined && concepts[at]) pick(concepts[at].id);
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  });

  return (
    <>
      <p className="mt-1 text-ink-2">{leftWords(spotting)}</p>
      <article aria-label="Story" className="prose mt-5 border-y border-line py-5" data-story={question.id}>
        {question.text}
      </article>
      {result === null ? (
        <>
          <Choices concepts={concepts} picks={question.picks} picked={picked} onPick={pick} />
          <RefusalNote message={refusal} className="mt-4" />
          <p className="mt-4 flex items-center gap-3 max-wide:sticky max-wide:bottom-0 max-wide:-mx-4 max-wide:border-t max-wide:border-line max-wide:bg-page max-wide:px-4 max-wide:py-2">
            <Button look="primary" aria-disabled={!ready || pending} onClick={answer}>
              Answer{' '}
              <kbd className="max-wide:hidden" translate="no">
                ↵
              </kbd>
            </Button>
            <span className="text-13 text-ink-3" role="status">
              {picked.length} of {question.picks} selected
            </span>
          </p>
          <Meanings concepts={concepts} picked={picked} />
        </>
      ) : (
        <Result result={result} headingRef={outcome} onNext={goOn} pending={pending} />
      )}
    </>
  );
}

/** If the story needs one pick, a new pick replaces it. If it needs two, a third is ignored until one is removed. */
function withPick(before: readonly ConceptId[], id: ConceptId, picks: 1 | 2): readonly ConceptId[] {
  if (picks === 1) return [id];
  if (before.includes(id)) return before.filter((one) => one !== id);
  return before.length < picks ? [...before, id] : before;
}

/** Whether a key belongs to a dialog, a menu or a link and not to the question. */
const isElsewhere = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('dialog, header, a, button, [type=text], [type=search]') !== null;

function leftWords({ again, due, unmet }: Extract<SpottingNow, { kind: 'question' }>): string {
  const left = [due > 0 && `${due} to repeat`, unmet > 0 && `${unmet} new`].filter(Boolean).join(', ');
  return again ? `Stories left: ${left}. You’ve seen this one before.` : `Stories left: ${left}.`;
}
