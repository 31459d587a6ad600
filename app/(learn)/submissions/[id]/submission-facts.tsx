/** When, in which language and how the code was submitted, and with what help. None of this affects the result. */
import { isPasted } from '#content/attempt/arrival.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import type { Regraded, Surroundings } from '#domain/work/history/surroundings.ts';
import type { SubmissionDetail } from '#domain/work/submission/submission.ts';
import { Link } from '#ui/controls/link.tsx';
import { PastedShare } from '#ui/history/arrival.tsx';
import { Fact } from '#ui/history/fact.tsx';
import { modeName } from '#ui/history/mode-name.ts';
import { spanText } from '#ui/history/time-words.ts';
import { outcomes } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';

interface SubmissionFactsProps {
  submission: SubmissionDetail;
  surroundings: Surroundings;
  /** The reader sits an exam, which closes the attempt's page. */
  seated: boolean;
}

export function SubmissionFacts({ submission, surroundings, seated }: SubmissionFactsProps) {
  const { attempt, language, createdAt, by, pastedPercent, learner, limitMs } = submission;
  const { hintsBefore, regraded } = surroundings;
  return (
    <dl className="facts mt-4">
      {learner !== null && (
        <Fact name="Learner">
          <bdi>{visibleText(learner.name)}</bdi>
        </Fact>
      )}
      <Fact name={by === 'deadline' ? 'Auto-submitted at the deadline' : 'Submitted'}>
        <Moment ms={createdAt.getTime()} />
      </Fact>
      <Fact name="Attempt">
        {seated || learner?.left ? attempt.number : <Link href={`/attempts/${attempt.id}`}>{attempt.number}</Link>}
      </Fact>
      <Fact name="Mode">{modeName(attempt.mode, attempt.examKind)}</Fact>
      <Fact name="Language">{languageTraits[language].name}</Fact>
      <Fact name="Time used">
        {spanText(attempt.usedMs)}
        {limitMs !== null && <span className="unit"> of {spanText(limitMs)}</span>}
        {!attempt.inTime && <span className="tag tag-ochre ml-2">overtime</span>}
      </Fact>
      <Fact name="Hints used">{hintsBefore}</Fact>
      {learner !== null && pastedPercent !== null && isPasted(pastedPercent) && (
        <Fact name="Source">
          <PastedShare percent={pastedPercent} />
        </Fact>
      )}
      {regraded && (
        <Fact name="Rejudged">
          <Moment ms={regraded.at.getTime()} />
          <span className="unit"> {regradeWords(regraded)}</span>
        </Fact>
      )}
    </dl>
  );
}

function regradeWords({ got, outcome, said }: Regraded): string {
  if (outcome === 'internal-error') return 'The judge had failed';
  if (got === 'stages') return 'Only the stages are new. The counterexample has comments, so it stays';
  const earlier = `${outcomes[outcome].word}${said && `, ${visibleText(said)}`}`;
  return got === 'pass'
    ? `The earlier verdict was wrong: ${earlier}`
    : `For its stages. The earlier verdict: ${earlier}`;
}
