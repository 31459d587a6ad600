'use client';
/** Shows a verdict of any kind: how far the program has come, one mistake, and the rest in one fold. */
import { use, useMemo, useState, type ReactNode } from 'react';
import { wordsOf, type KataTrace } from '#content/find-words.ts';
import { costInWords } from '#content/words/cost.ts';
import type { Explained, RuleNotes } from '#contract/job/progress.ts';
import { counted } from '#contract/text/counted.ts';
import type { SolutionCosts } from '#contract/verdict/budget.ts';
import type { Change } from '#contract/verdict/change.ts';
import { crashName, sampleName, stepName } from '#contract/verdict/execution.ts';
import { type Lesson, showsUnwritten } from '#contract/verdict/lesson.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import { asLesson, passedStepSample, shortfallOf } from '#contract/verdict/steps.ts';
import type { Counterexample, Verdict } from '#contract/verdict/verdict.ts';
import { TraceLogs } from '#ui/execution/logs/trace-logs.tsx';
import { NotesOn } from '../announcement/notes-on.tsx';
import { SpaceTime } from '../execution/diagram/space-time.tsx';
import { InlineExecution, useTrimming } from '../execution/inline/counterexample.tsx';
import { InLesson } from '../prompt/step-links.tsx';
import { Status } from '../signs/status.tsx';
import { AuthorText, WithCode } from '../text/with-code.tsx';
import { LocalTime } from '../time/local-time.tsx';
import { BudgetTable } from './budget/budget-table.tsx';
import { CurrentStep, StepMeter } from './current-step.tsx';
import { Details } from './details.tsx';
import { EndingView, type LineLinks } from './ending-view.tsx';
import { findingsOf, foldedRules, type Finding } from './findings.ts';
import { FurtherViolations } from './further-violations.tsx';
import { PassedStep } from './passed-step.tsx';
import { Remarks } from './remarks.tsx';
import { countRules } from './rule-groups.ts';
import { Bonuses } from './rule-list.tsx';
import { Changes, StageRow } from './stage-row.tsx';
import { StepThrough } from './step-through.tsx';
import { verdictSignOf } from './verdict-sign.ts';
import { ViolationView } from './violation-view.tsx';
import { headingOf, seconds, summarisePassed, summariseUnfinished } from './words.ts';

export interface VerdictViewProps extends LineLinks {
  /** The submission's id, for the links to its executions. */
  submission: string;
  verdict: Verdict;
  ruleNotes?: RuleNotes;
  explained?: Explained;
  solutionCosts?: SolutionCosts;
  changes?: readonly Change[];
  lesson?: Lesson;
  /** When it was submitted, in milliseconds since the epoch. */
  createdAt: number;
  /** Lines of the source edited since. */
  edited: number;
  /** A button beside the heading. */
  tool?: ReactNode;
}

export function VerdictView(props: VerdictViewProps) {
  const { verdict: given, ruleNotes, explained, changes, lesson, createdAt, edited, tool, ...rest } = props;
  const { solutionCosts, ...links } = rest;
  const verdict = useMemo(() => asLesson(given), [given]);
  const { tone, glyph, word } = verdictSignOf({ verdict: given, lesson });
  const isUnwritten = showsUnwritten(given, lesson);
  // A lesson counts steps, so it says nothing of stages. A pass has no `lesson` of its own.
  const inLesson = use(InLesson) !== null || lesson !== undefined;
  const ownName = shortfallOf(given) && stepName;
  const findings = findingsOf(verdict, explained);
  const fold = (table: ReactNode) => (
    <>
      {[...foldedRules(verdict, findings)].map(([rule, headline]) => (
        <NotesOn key={rule} rule={rule} about={headline} />
      ))}
      <Details verdict={verdict} notes={ruleNotes} further={findings.further.length} table={table}>
        <FurtherViolations findings={findings.further} kata={verdict.kata} {...links} />
      </Details>
    </>
  );
  const sample = lesson?.turn === 'gained' && passedStepSample(given);
  return (
    <div key={links.submission} data-verdict={verdict.kind} data-unwritten={isUnwritten || undefined}>
      <div className="verdict-head">
        <h2>
          <Status tone={tone} glyph={glyph}>
            {lesson ? word : headingOf(verdict)}
          </Status>
        </h2>
        <p className="text-12 text-ink-3">
          {verdict.schedules > 0 && `in ${seconds(verdict.elapsedMs)} `}at <LocalTime ms={createdAt} />
          {edited > 0 && `; ${counted(edited, 'line')} edited since`}
        </p>
        {tool}
      </div>
      {lesson && <StepMeter lesson={lesson} />}
      {!inLesson && <StageRow stages={stagesOf(verdict)} />}
      <Changes changes={inLesson ? changes?.filter(({ kind }) => kind === 'fixed' || kind === 'unseen') : changes} />
      {sample && <PassedStep kata={verdict.kata} sample={sample} step={lesson.passed} submission={links.submission} />}
      {lesson && <CurrentStep lesson={lesson} showsGap={isUnwritten && !isUnfinished(verdict)} />}
      {!(lesson && lesson.turn !== 'tried' && isUnfinished(verdict)) && (
        <Summary verdict={verdict} ruleNotes={ruleNotes} solutionCosts={solutionCosts} {...links} />
      )}
      {findings.lead ? (
        <Lead finding={findings.lead} name={ownName} verdict={verdict} fold={fold} {...links} />
      ) : verdict.kind === 'crashed' && verdict.counterexample ? (
        <UpToTheThrow
          kata={verdict.kata}
          counterexample={verdict.counterexample}
          submission={links.submission}
          name={ownName}
          fold={fold}
        />
      ) : (
        fold(null)
      )}
    </div>
  );
}

type BodyProps<Kind extends Verdict['kind']> = Pick<VerdictViewProps, 'submission' | 'ruleNotes' | 'solutionCosts'> &
  LineLinks & { verdict: Extract<Verdict, { kind: Kind }> };

/** What a verdict says before its counterexample. */
function Summary({ verdict, ruleNotes, solutionCosts, ...links }: BodyProps<Verdict['kind']>) {
  if (isUnfinished(verdict))
    return (
      <p className="explain mt-3">
        <WithCode>{summariseUnfinished(verdict)}</WithCode>
      </p>
    );
  switch (verdict.kind) {
    case 'passed':
      return <Passed verdict={verdict} ruleNotes={ruleNotes} solutionCosts={solutionCosts} {...links} />;
    case 'failed':
      return <Remarks remarks={verdict.remarks} {...links} />;
    case 'crashed':
      return (
        <>
          <EndingView ending={verdict} {...links} />
          <Remarks remarks={verdict.remarks} {...links} />
        </>
      );
    case 'exhausted':
    case 'rejected':
    case 'internal-error':
      return <EndingView ending={verdict} {...links} />;
  }
}

interface Folding {
  /** The rest of the verdict, around its counterexample's table. */
  fold(table: ReactNode): ReactNode;
  /** The execution's name in the viewer, if it is not the usual one. */
  name: string | undefined;
}

type LeadProps = BodyProps<Verdict['kind']> & Folding & { finding: Finding };

function Lead({ finding, verdict, submission, name, ...rest }: LeadProps) {
  const { invariant: rule, cause } = finding.violation;
  return (
    <article>
      <h3 className="verdict-headline">
        <AuthorText>{finding.headline}</AuthorText>
      </h3>
      <ViolationView
        {...finding}
        kata={verdict.kata}
        first
        stepThrough={<StepThrough submission={submission} name={name ?? rule} first />}
        notes={
          <>
            {cause && <NotesOn rule={cause.invariant} />}
            <NotesOn rule={rule} />
          </>
        }
        {...rest}
      />
    </article>
  );
}

function Passed({ verdict, ruleNotes, solutionCosts, submission }: BodyProps<'passed'>) {
  return (
    <>
      <p className="explain mt-3">{summarisePassed(verdict, countRules(verdict, ruleNotes, 'held'))}</p>
      {verdict.cost && !verdict.budgets && <p className="mt-1 text-13 text-ink-2">{costInWords(verdict.cost)}</p>}
      <BudgetTable budgets={verdict.budgets} solutionCosts={solutionCosts} />
      <Bonuses verdict={verdict} />
      {verdict.sample.events.length > 0 && <Sample verdict={verdict} submission={submission} />}
    </>
  );
}

function Sample({ verdict: { kata, sample, rules }, submission }: Pick<BodyProps<'passed'>, 'verdict' | 'submission'>) {
  // Older verdicts kept whichever schedule came first.
  const name = rules ? 'A typical execution' : 'The first execution';
  const trace = useMemo(() => {
    const whole: KataTrace = { ...sample, kata };
    return rules ? wordsOf(whole).outline(whole) : whole;
  }, [kata, sample, rules]);
  return (
    <figure>
      <figcaption className="quiet-h">
        {name}, {trace.events.length < sample.events.length && `${trace.events.length} of `}
        {counted(sample.events.length, 'event')}
      </figcaption>
      <TraceLogs trace={trace} className="mb-3" />
      <SpaceTime trace={trace} title={name} />
      <StepThrough submission={submission} name={sampleName} first={false} />
    </figure>
  );
}

interface UpToTheThrowProps extends Folding {
  kata: string;
  counterexample: Counterexample;
  submission: string;
}

function UpToTheThrow({ kata, counterexample, submission, name = crashName, fold }: UpToTheThrowProps) {
  const [active, setActive] = useState<number | null>(null);
  const trimming = useTrimming(kata, counterexample);
  return (
    <InlineExecution
      name="Execution up to the error"
      fits
      fold={fold}
      counterexample={counterexample}
      trimming={trimming}
      active={active}
      setActive={setActive}
    >
      <StepThrough submission={submission} name={name} first />
    </InlineExecution>
  );
}
