'use client';
/** Writes, changes and removes a cohort's note on a rule. */
import { useState } from 'react';
import { AnnounceForm } from '#app/(teach)/cohorts/_announce/announce-form.tsx';
import { useAnnouncing } from '#app/(teach)/cohorts/_announce/use-announcing.ts';
import { ruleNoteLengthMax, ruleNoteTextSchema } from '#contract/teaching/announcements.ts';
import { setRuleNote } from '#server/work/announcement/actions.ts';
import { Told } from '#ui/controls/told.tsx';

/** `saved`: the note's text, or ''. */
type NoteFormProps = Record<'cohort' | 'kata' | 'rule' | 'saved' | 'labelledBy', string>;

export function NoteForm({ saved, labelledBy, ...about }: NoteFormProps) {
  const [outcome, setOutcome] = useState<{ message: string } | null>(null);
  const announcing = useAnnouncing(
    `note ${about.cohort} ${about.kata} ${about.rule}`,
    saved,
    (text) => setRuleNote({ ...about, text }),
    (removed) => setOutcome({ message: removed ? 'Removed.' : 'Saved.' }),
  );
  const type = (text: string) => {
    setOutcome(null);
    announcing.type(text);
  };
  return (
    <AnnounceForm
      announcing={{ ...announcing, type }}
      labelledBy={labelledBy}
      hint="Everyone who breaks this rule reads it in their verdict, unless they’re working from memory."
      schema={ruleNoteTextSchema}
      lengthMax={ruleNoteLengthMax}
      words={{ save: 'Save note', remove: 'Remove note', empty: 'Write a note first.' }}
    >
      {outcome && <Told outcome={outcome} />}
    </AnnounceForm>
  );
}
