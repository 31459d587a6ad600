/** How many broke a rule, how many of them keep it now, and how long that took. */
export interface RuleFiguresProps {
  /** Learners: who broke it, of those who have submitted the kata; who mended it. */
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
