/** How many learners broke a rule, how many fixed it, and how many tries that took. */
export interface RuleFiguresProps {
  /** Learner counts: `broke` out of the `of` who submitted the kata, and `mended` who fixed it. */
  broke: number;
  of: number;
  mended: number;
  median: number | null;
}

export function RuleFigures({ broke, of, mended, median }: RuleFiguresProps) {
  return (
    <dl className="rule-figures">
      <div>
        <dt>Learners who broke it</dt>
        <dd>
          {broke} <span className="unit">of {of}</span>
        </dd>
      </div>
      <div>
        <dt>Fixed</dt>
        <dd>{mended}</dd>
      </div>
      <div>
        <dt>Not fixed</dt>
        <dd>{broke - mended}</dd>
      </div>
      <div>
        <dt>Tries to fix</dt>
        <dd>
          {median === null ? '–' : median} {median !== null && <span className="unit">median</span>}
        </dd>
      </div>
    </dl>
  );
}
