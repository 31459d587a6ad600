'use client';
/** Adds or edits an own incident. The typed values stay after any refusal, and after a visit to another page. */
import { useRouter } from 'next/navigation';
import { startTransition, useState, type SubmitEvent } from 'react';
import { stillHere, useSending } from '#app/(teach)/cohorts/_forms/use-sending.tsx';
import { ownIncidentFieldsSchema, type OwnIncidentFields } from '#content/course/own-incident-fields.ts';
import { saveOwnIncident } from '#server/cohorts/incident/actions.ts';
import type { EditedIncident, OwnSaved } from '#server/cohorts/incident/own.ts';
import type { Refused } from '#server/refusal.ts';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import { useUnsaved } from '#ui/browser/use-unsaved.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { OwnField } from '#ui/incident/own-field.tsx';
import { ClaimKeyField } from './claim-key-field.tsx';

const empty: OwnIncidentFields = { title: '', url: '', text: '', key: '', claimKey: {} };

const changedElsewhere =
  'Someone else has changed this incident since you opened it. Your changes weren’t saved. Save again to overwrite theirs.';

interface OwnFormProps {
  cohort: string;
  /** Null for a new incident. */
  incident: EditedIncident | null;
}

export function OwnForm({ cohort, incident }: OwnFormProps) {
  const list = `/cohorts/${cohort}/incidents`;
  const { field, pending, refusal, restored, submit, forget } = useOwnForm({ cohort, incident }, list);
  return (
    <form method="post" className="mt-6 grid grid-cols-1 gap-5" onSubmit={submit}>
      {restored && <p className="note">These are your unsaved changes from earlier. Cancel discards them.</p>}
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
        hint="What a good analysis finds: the fallacy, the failure model, time, failure detection, consensus and prevention. Reviewers mark against it, and learners see it once the homework has closed for everybody. Without a close, they see it once their analysis is accepted."
      />
      <ClaimKeyField {...field('claimKey')} />
      <RefusalNote message={refusal} className="" />
      <p className="flex flex-wrap gap-2">
        <Button type="submit" look="primary" size="big" aria-disabled={pending}>
          {pending ? 'Saving' : incident ? 'Save incident' : 'Add incident'}
        </Button>
        <Link className={buttonClass({ look: 'ghost', size: 'big' })} href={list} onNavigate={forget}>
          Cancel
        </Link>
      </p>
    </form>
  );
}

/** `edited` names the version that the typing began with, so that a save notices a colleague's changes since. */
interface Typed {
  fields: OwnIncidentFields;
  edited: { id: string; version: string } | null;
}

function useOwnForm({ cohort, incident }: OwnFormProps, list: string) {
  const router = useRouter();
  const { send, pending, refusal, setRefusal } = useSending({ lost: stillHere });
  const saved: Typed = {
    fields: incident?.fields ?? empty,
    edited: incident && { id: incident.id, version: incident.version },
  };
  const { typed, setTyped, unsaved, forget } = useUnsaved<Typed>(
    `incident ${incident?.id ?? cohort}`,
    (one) => JSON.stringify(one.fields) !== JSON.stringify(saved.fields),
  );
  const { fields, edited } = typed ?? saved;
  const [restored] = useState(unsaved);
  const [checked, setChecked] = useState(false);
  useFreshPage();
  const issuesOf = () => ownIncidentFieldsSchema.safeParse(fields).error?.issues ?? [];
  const issues = checked ? issuesOf() : [];
  const field = <Name extends keyof OwnIncidentFields>(name: Name) => ({
    name,
    value: fields[name],
    error: issues.find(({ path }) => path[0] === name)?.message ?? null,
    onChange: (value: OwnIncidentFields[Name]) => setTyped({ edited, fields: { ...fields, [name]: value } }),
  });
  const finish = (answer: Exclude<OwnSaved, Refused>) => {
    if (answer.kind === 'done') {
      forget();
      return startTransition(() => router.push(list));
    }
    const overwriting = edited && { ...edited, version: answer.version };
    setTyped((latest) => ({ fields: latest?.fields ?? fields, edited: overwriting }));
    setRefusal(changedElsewhere);
  };
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    setChecked(true);
    const [first] = issuesOf();
    if (first) return event.currentTarget.querySelector<HTMLElement>(`[name=${String(first.path[0])}]`)?.focus();
    send(() => saveOwnIncident({ cohort, edited, fields }), finish);
  };
  return { field, pending, refusal, restored, submit, forget };
}
