'use client';
/** The language, the room code and the one button. The browser can post it before the page's scripts have loaded. */
import { beginExam } from './begin-exam.ts';
import { useWayIntoExam } from '#ui/exam/use-way-into-exam.ts';
import { useActionState, useId, useRef, useState, type Ref } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import { postExamStart } from '#server/work/exam/actions.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import { LanguageField } from '#ui/attempt/start/language-field.tsx';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Field } from '#ui/controls/field.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { useEditorFirst } from '#app/(learn)/katas/[slug]/_workbench/use-editor-first.ts';

interface ExamFormProps {
  /** Null while it is secret. */
  kata: Kata | null;
  offer: ExamOffer;
  /** The language that is chosen at first. */
  usual: Language;
  /** Whether it has the page's filled button. */
  leads: boolean;
}

export function ExamForm({ kata, offer, usual, leads }: ExamFormProps) {
  const staysId = useId();
  const code = useRef<HTMLInputElement>(null);
  const [posted, post] = useActionState(postExamStart, null);
  const [refusal, setRefusal] = useState(posted?.message ?? null);
  const first = offer.languages.find((one) => one === posted?.language) ?? usual;
  const [language, setLanguage] = useState(first);
  const [sending, setSending] = useState(false);
  const { refresh } = useRefresh();
  const goIntoExam = useWayIntoExam();
  const { waiting, begin } = useEditorFirst(kata ?? {}, language, async () => {
    setSending(true);
    setRefusal(null);
    const request = { cohort: offer.cohort.id, title: offer.title, code: code.current?.value, language };
    const answer = await beginExam(request);
    if (answer.kind === 'elsewhere') return location.replace('/exam');
    if (answer.kind !== 'refused') return goIntoExam(`/katas/${answer.attempt.kata}?language=${language}#begun`);
    setSending(false);
    setRefusal(answer.message);
    // An instructor may have added a code since the page loaded.
    if (code.current === null) return refresh();
    code.current.focus();
    code.current.select();
  });
  const busy = sending || waiting !== null;
  return (
    <form
      className="start-choice"
      action={post}
      onSubmit={(event) => {
        event.preventDefault();
        if (!busy) void begin(offer.mode, language);
      }}
    >
      <input type="hidden" name="cohort" value={offer.cohort.id} />
      <input type="hidden" name="title" value={offer.title} />
      <LanguageField languages={offer.languages} first={first} onChoose={setLanguage} />
      {kata === null && offer.languages.length > 1 && (
        <p className="mt-2 text-13 text-ink-2">If the kata isn’t available in this language, it opens in another.</p>
      )}
      {offer.asksForCode && <CodeField ref={code} />}
      <RefusalNote message={refusal} className="mt-3" />
      <div className="mt-5 flex flex-wrap items-center gap-x-4 gap-y-2">
        <Button
          type="submit"
          look={leads ? 'primary' : 'plain'}
          size="big"
          className="max-wide:w-full"
          aria-disabled={busy}
          aria-describedby={staysId}
        >
          {busy ? 'Starting' : 'Start the exam'}
        </Button>
        <p id={staysId} className="flex-1 text-13 wrap-anywhere text-ink-2">
          {offer.kind === 'trial' && 'Learners read: '}This attempt and its grade stay with{' '}
          {listedNames([offer.cohort.name])}, and its instructors can see them even if you leave.
        </p>
      </div>
      <p className="text-13 text-ink-2 not-empty:mt-2" role="status">
        {waiting && 'The clock won’t start while the editor is loading.'}
      </p>
    </form>
  );
}

const CodeField = ({ ref }: { ref: Ref<HTMLInputElement> }) => (
  <div className="mt-4">
    <Field
      ref={ref}
      label="Room code"
      hint="Your instructor gives it out in the room."
      name="code"
      className="w-44 font-mono uppercase"
      autoComplete="off"
      autoCapitalize="characters"
      spellCheck={false}
      required
      translate="no"
    />
  </div>
);
