/** The cohort's note on this rule, and the way to its notes on the kata's other rules. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import type { CohortRule } from '#server/summaries/board/broken-rules.ts';
import { listRuleNotes } from '#server/work/announcement/announcements.ts';
import { readRuleTitles } from '#server/work/submission/rule-titles.ts';
import { Link } from '#ui/controls/link.tsx';
import { AuthorText } from '#ui/text/with-code.tsx';
import { NoteForm } from './note-form.tsx';

const heading = 'rule-note';

export async function RuleNote({ cohort, kata, rule }: CohortRule) {
  if (cohort.archived) return null;
  const [notes, titleOf] = await Promise.all([listRuleNotes(cohort, kata.slug), readRuleTitles({ all: [kata] })]);
  const saved = notes.find((note) => note.rule === rule.id)?.text ?? '';
  const others = notes.filter((note) => note.rule !== rule.id);
  return (
    <Panel title="Note to learners" note={saved ? 'they see it now' : 'none yet'} id={heading}>
      <NoteForm key={rule.id} cohort={cohort.id} kata={kata.slug} rule={rule.id} saved={saved} labelledBy={heading} />
      {others.length > 0 && (
        <>
          <h3 className="quiet-h">Other rules with a note</h3>
          <ul className="lines">
            {others.map(({ rule: other }) => (
              <li key={other}>
                <Link href={`/cohorts/${cohort.id}/rules/${kata.slug}/${other}`}>
                  <AuthorText>{titleOf(kata.slug, other)}</AuthorText>
                </Link>
              </li>
            ))}
          </ul>
        </>
      )}
    </Panel>
  );
}
