'use client';
/** Instructors' notes beside the rules of a verdict. */
import { GraduationCap } from 'lucide-react';
import { createContext, use } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { InstructorNote } from '#contract/teaching/announcements.ts';
import { icon } from '../signs/icon.ts';
import { PlainText } from '../text/plain-text.tsx';
import { AuthorText } from '../text/with-code.tsx';

/** The notes for the verdict below it. */
export const InstructorNotes = createContext<readonly InstructorNote[]>([]);

/**
 * One note per cohort. The region is live, because a note may arrive while the learner reads. `about` names the mistake,
 * if the notes do not stand beside it.
 */
export function NotesOn({ rule, about }: { rule: string; about?: string }) {
  const notes = use(InstructorNotes).filter((note) => note.rule === rule);
  return (
    <div aria-live="polite">
      {notes.map(({ cohort, text }, index) => (
        <div key={index} className="notice instructor-note">
          <GraduationCap {...icon} className="text-ai" />
          <div className="min-w-0">
            <p className="text-12 wrap-anywhere text-ink-2">
              From your instructors in <bdi>{visibleText(cohort)}</bdi>
            </p>
            {about && (
              <p className="font-medium">
                <AuthorText>{about}</AuthorText>
              </p>
            )}
            <PlainText text={text} />
          </div>
        </div>
      ))}
    </div>
  );
}
