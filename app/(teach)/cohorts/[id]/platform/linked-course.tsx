/** One linked course, with its grades that are waiting, refused or overridden. */
import { visibleText } from '#content/words/visible-text.ts';
import {
  resendGradesByForm,
  sendZerosByForm,
  unlinkCourseByForm,
  withdrawZerosByForm,
} from '#server/summaries/sent-grades/actions.ts';
import { listUnsettled, type SentCourse, type UnsettledScore } from '#server/summaries/sent-grades/queries.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { sentWords } from '../../_cohort/sent-words.ts';

function wordsOf({ state, problem, shown, outOf, isFinal }: UnsettledScore): string {
  if (state === 'overridden') return `Overridden with ${shown === null ? 'no grade' : `${shown} of ${outOf}`}.`;
  return state === 'refused' ? `Refused${isFinal ? ' for good' : ''}. ${problem}` : 'Waiting.';
}

function ZerosButton({ course: { id, platform, sendsZeros } }: { course: SentCourse }) {
  const fields = { course: id };
  return sendsZeros ? (
    <AskFirst
      quiet
      label="Take the zeros back"
      question="Take the zeros back?"
      yes="Take back"
      action={withdrawZerosByForm}
      fields={fields}
    >
      The cells of missing homework without a due time become empty again in {platform}.
    </AskFirst>
  ) : (
    <AskFirst
      label="Send the zeros now"
      question="Send the zeros now?"
      yes="Send"
      action={sendZerosByForm}
      fields={fields}
    >
      <p>
        Missing homework without a due time gets its 0 in {platform}, and later work still replaces it. Other zeros go
        out at their due times.
      </p>
      <p>Do this at the end of term, before the platform closes the course.</p>
    </AskFirst>
  );
}

interface LinkedCourseProps {
  course: SentCourse;
  leads: boolean;
  archived: boolean;
}

export async function LinkedCourse({ course, leads, archived }: LinkedCourseProps) {
  const scores = await listUnsettled(course.id);
  const unlisted = course.waiting + course.refused + course.overridden - scores.length;
  const act = course.paused ? 'Resume' : 'Send again';
  const fields = { course: course.id };
  return (
    <section className="mt-8">
      <div className="flex flex-wrap items-center gap-2">
        <div className="grow wrap-anywhere max-wide:w-full">
          <h2>
            <bdi>{course.title}</bdi> in <bdi>{course.platform}</bdi>
          </h2>
          <p className="text-ink-2">Grades: {sentWords(course)}.</p>
        </div>
        {leads && !archived && <ZerosButton course={course} />}
        {leads && (scores.length > 0 || course.paused) && (
          <AskFirst label={act} question="Send grades?" yes={act} action={resendGradesByForm} fields={fields}>
            A grade that is sent replaces the platform’s. Only Moodle keeps a teacher’s override.
          </AskFirst>
        )}
        {leads && (
          <AskFirst
            label="Unlink course"
            quiet
            question="Unlink this course?"
            yes="Unlink"
            action={unlinkCourseByForm}
            fields={fields}
          >
            It keeps its grades, but gets no more. Its next instructor to click a link chooses a cohort again. Nobody
            leaves this cohort, and without a course its join code works again.
          </AskFirst>
        )}
      </div>
      {course.problem && <p className="note note-ochre mt-3 wrap-anywhere">{course.problem}</p>}
      {scores.length > 0 && (
        <table className="ledger mt-3">
          <LedgerHead columns={['Learner and column', ['Points here', 'num'], 'On the platform']} />
          <tbody>
            {scores.map((score, index) => (
              <tr key={index}>
                <th scope="row" className="py-2 wrap-anywhere">
                  <bdi>{visibleText(score.name ?? 'Name withheld')}</bdi>
                  <bdi className="block text-12 font-normal text-ink-2">{score.title}</bdi>
                </th>
                <td className="num whitespace-nowrap">
                  {score.points === null ? 'none' : `${score.points} of ${score.outOf}`}
                </td>
                <td className="w-1/2 py-2 wrap-anywhere">{wordsOf(score)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {unlisted > 0 && <p className="hint">And {unlisted} more.</p>}
    </section>
  );
}
