'use client';
/** A fold that adds an outage of the learner's own choice, or corrects one. */
import { useRouter } from 'next/navigation';
import {
  useActionState,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type ReactNode,
  type SyntheticEvent,
} from 'react';
import { personalFieldsSchema, type PersonalFields } from '#content/course/own-incident-fields.ts';
import { idle } from '#contract/site/form-state.ts';
import { savePersonalIncidentByForm } from '#server/cohorts/incident/actions.ts';
import type { PersonalIncident } from '#server/cohorts/incident/personal.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { OwnField } from '#ui/incident/own-field.tsx';
import { Held } from '#ui/signs/status.tsx';

interface PersonalFormProps {
  title: string;
  edited?: PersonalIncident;
  /** What stands above the fields. */
  children?: ReactNode;
}

export function PersonalForm({ title, edited, children }: PersonalFormProps) {
  const { form, field, refusal, question, answered, saved, pending } = usePersonalForm(edited);
  return (
    <Fold title={title} open={answered}>
      {children}
      <form {...form} className="grid max-w-[36rem] gap-3 pt-1 pb-4">
        {edited && <input type="hidden" name="edited" value={edited.id} />}
        <OwnField {...field('title')} label="Title" />
        {edited?.started ? (
          <input type="hidden" name="url" value={edited.url} />
        ) : (
          <OwnField
            {...field('url')}
            label="Link to the report"
            hint={edited ? undefined : 'If an incident in the list has this link, that incident opens.'}
          />
        )}
        <RefusalNote message={refusal} className="w-full" />
        <p className="flex items-center gap-3">
          <Button type="submit" aria-disabled={pending}>
            {edited ? 'Save' : 'Add outage'}
          </Button>
          <span role="status">{saved && <Held small>Saved.</Held>}</span>
        </p>
        {question && <Resemblance {...question} verb={edited ? 'save' : 'add'} />}
      </form>
    </Fold>
  );
}

/** It follows the form's own button, because Enter in a field presses the first one. */
function Resemblance({ message, slug, verb }: { message: string; slug: string; verb: 'add' | 'save' }) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => ref.current?.focus(), []);
  return (
    <div ref={ref} tabIndex={-1} className="note note-ochre flex-col wrap-anywhere outline-none">
      <p role="alert">{message}</p>
      <p className="flex flex-wrap gap-2">
        <Link href={`/katas/outage-postmortem/${slug}`} className={buttonClass()}>
          Yes, open it
        </Link>
        <Button type="submit" name="separate" value="yes">
          No, {verb} mine
        </Button>
      </p>
    </div>
  );
}

function usePersonalForm({ title, url }: PersonalFields = { title: '', url: '' }) {
  const router = useRouter();
  const ref = useRef<HTMLFormElement>(null);
  const [state, action, pending] = useActionState(savePersonalIncidentByForm, idle);
  const [fields, setFields] = useState({ title, url, ...(state.kind === 'refused' && state.values) });
  // A message goes once the learner types again. Without scripts, the page arrives with its answer.
  const [sent, setSent] = useState(state.kind !== 'idle');
  const answer = sent && !pending ? state : idle;
  const issue = personalFieldsSchema.safeParse(fields).error?.issues[0];
  const refusal = answer.kind === 'refused' ? answer : null;
  const problem = sent && issue ? { field: String(issue.path[0]), message: issue.message } : refusal;
  const wrongField = problem?.field;
  const question = refusal?.resembles && !issue ? { message: refusal.message, slug: refusal.resembles } : null;

  useEffect(() => {
    if (state.kind === 'done') router.refresh();
  }, [state, router]);
  useEffect(() => {
    if (wrongField) ref.current?.querySelector<HTMLElement>('[aria-invalid]')?.focus();
  }, [wrongField]);

  const onSubmit = (event: SyntheticEvent) => {
    // A whole report, pasted by mistake, would be too large to send.
    if (issue || pending) event.preventDefault();
    setSent(true);
  };
  const field = (name: keyof PersonalFields) => ({
    name,
    value: fields[name],
    error: problem?.field === name ? problem.message : null,
    onChange(value: string) {
      setFields((typed) => ({ ...typed, [name]: value }));
      setSent(false);
    },
  });
  return {
    form: { ref, action, onSubmit },
    field,
    refusal: problem && !wrongField && !question ? problem.message : null,
    question,
    answered: state.kind !== 'idle',
    saved: answer.kind === 'done' && !issue,
    pending,
  };
}
