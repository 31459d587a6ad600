'use client';
/**
 * Lists the people whom the cohort knows, and whom this roster marks as dropped or leaves out. It asks about the
 * latter, because a list may only add people. An import never removes anyone.
 */
import { useId } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { Choice } from '#ui/controls/choice.tsx';
import type { Review } from './sheet.ts';

const shownNames = 12;

const people = ({ length }: readonly unknown[]) => counted(length, 'person', 'people');
const are = ({ length }: readonly unknown[]) => (length === 1 ? 'is' : 'are');

export function MissingPeople({ review, onChoose }: { review: Review; onChoose: (whole: boolean) => void }) {
  const { dropped, missing, whole } = review;
  const id = useId();
  const choice = (value: boolean, label: string) => (
    <Choice label={label} name={id} checked={whole === value} onChange={() => onChoose(value)} />
  );
  return (
    <>
      {dropped.length > 0 && (
        <section className="mt-6">
          <h3 className="text-14 font-semibold">
            {people(dropped)} invited or joined earlier {are(dropped)} no longer enrolled
          </h3>
          <Names names={dropped.map(({ person, reason }) => `${person.name} (${reason})`)} />
          <p className="text-13">They’ll be marked as no longer listed. They keep their place and their link.</p>
        </section>
      )}
      {missing.length > 0 && (
        <fieldset className="mt-6 text-13">
          <legend className="text-14 font-semibold">
            {people(missing)} invited earlier {are(missing)} not on this list
          </legend>
          <Names names={missing.map(({ name }) => name)} />
          {choice(true, 'This is the full list. Mark them as no longer listed. They keep their place and their link.')}
          {choice(false, 'This list only adds people. Leave everyone else unchanged.')}
        </fieldset>
      )}
    </>
  );
}

function Names({ names }: { names: readonly string[] }) {
  const more = names.length - shownNames;
  return (
    <ul className="mt-1 mb-2 flex flex-wrap gap-x-4 text-13 text-ink-2">
      {names.slice(0, shownNames).map((name, index) => (
        <li key={index}>
          <bdi>{visibleText(name)}</bdi>
        </li>
      ))}
      {more > 0 && <li className="text-ink-3">and {more} more</li>}
    </ul>
  );
}
