'use client';
/** Adds or edits an own incident. After any refusal, the typed values stay. */
import { useRouter } from 'next/navigation';
import { startTransition, useEffect, useState } from 'react';
import { ownIncidentFieldsSchema } from '../../../../../../content/course/own-incident-fields.ts';
import type { OwnIncidentFields } from '../../../../../../content/course/own-incident-fields.ts';
import { saveOwnIncident } from '../../../../../_server/incident/actions.ts';
import type { EditedIncident } from '../../../../../_server/incident/select-own.ts';
import { RefusalNote } from '../../../../../_ui/attempt/refusal-text.tsx';
import { Button, buttonClass } from '../../../../../_ui/button.tsx';
import { Link } from '../../../../../_ui/link.tsx';
import { OwnField } from './own-field.tsx';
import { useSending } from './use-sending.ts';

const empty: OwnIncidentFields = { title: '', url: '', text: '', key: '' };

const changedElsewhere =
  'Someone else has changed this incident since you opened it. Your changes weren’t saved. Save again to overwrite theirs.';

interface OwnFormProps {
  cohort: string;
  /** Null for a new incident. */
  incident: EditedIncident | null;
}

export function OwnForm({ cohort, incident }: OwnFormProps) {
  const list = `/cohorts/${cohort}/incidents`;
  const { field, pending, refusal, submit } = useOwnForm({ cohort, incident }, list);
  return (
    <form
      method="post"
      className="mt-6 grid grid-cols-1 gap-5"
      onSubmit={(event) => {
        event.preventDefault();
        submit(event.currentTarget);
      }}
    >
      <OwnField {...field('title')} label="Title" hint="Say what happened and when, but not why." />
      <OwnField
        {...field('url')}
        label="Link to the report"
        hint="Give a link, the text, or both. Learners open the link themselves, and this site never fetches it."
      />
      <OwnField
        {...field('text')}
        label="Text of the report"
        rows={12}
        hint="Plain text. Learners read it beside their answers, and their quotations are checked against it."
      />
      <OwnField
        {...field('key')}
        label="Key"
        rows={8}
        hint="What a good analysis finds: the fallacy, the failure model, time, failure detection, consensus and prevention. Reviewers mark against it, and a learner sees it once their analysis is accepted."
      />
      <RefusalNote message={refusal} className="" />
      <p className="flex flex-wrap gap-2">
        <Button type="submit" look="primary" size="big" aria-disabled={pending}>
          {pending ? 'Saving' : incident ? 'Save incident' : 'Add incident'}
        </Button>
        <Link className={buttonClass({ look: 'ghost', size: 'big' })} href={list}>
          Cancel
        </Link>
      </p>
    </form>
  );
}

function useOwnForm({ cohort, incident }: OwnFormProps, list: string) {
  const router = useRouter();
  const { pending, refusal, send } = useSending();
  const [fields, setFields] = useState(incident?.fields ?? empty);
  const [edited, setEdited] = useState(incident && { id: incident.id, version: incident.version });
  const [checked, setChecked] = useState(false);
  useWarningOnUnload(JSON.stringify(fields) !== JSON.stringify(incident?.fields ?? empty));
  const issuesOf = () => ownIncidentFieldsSchema.safeParse(fields).error?.issues ?? [];
  const issues = checked ? issuesOf() : [];
  const field = (name: keyof OwnIncidentFields) => ({
    name,
    value: fields[name],
    error: issues.find(({ path }) => path[0] === name)?.message ?? null,
    onChange: (value: string) => setFields({ ...fields, [name]: value }),
  });
  const submit = (form: HTMLFormElement) => {
    setChecked(true);
    const [first] = issuesOf();
    if (first) return form.querySelector<HTMLElement>(`[name=${String(first.path[0])}]`)?.focus();
    send(async () => {
      const answer = await saveOwnIncident({ cohort, edited, fields });
      if (answer.kind === 'refused') return answer.message;
      if (answer.kind === 'changed-elsewhere') {
        setEdited(edited && { ...edited, version: answer.version });
        return changedElsewhere;
      }
      startTransition(() => router.push(list));
      return null;
    });
  };
  return { field, pending, refusal, submit };
}

/** The form keeps no draft, because a shared computer must not hold a key. */
function useWarningOnUnload(unsaved: boolean): void {
  useEffect(() => {
    if (!unsaved) return;
    const warn = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, [unsaved]);
}
