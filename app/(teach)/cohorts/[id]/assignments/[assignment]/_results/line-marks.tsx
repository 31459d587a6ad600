/** How many texts got each mark on each rubric line, and how each reviewer marks. */
import { visibleText } from '#content/words/visible-text.ts';
import type { Written } from '#server/summaries/results/select-results.ts';
import { type Column, LedgerHead } from '#ui/controls/ledger-head.tsx';
import { markNames, markOrder } from '#ui/prose/review/marks.ts';

export function LineMarks({ lines, reviewers }: Written) {
  if (lines.every((line) => markOrder.every((mark) => line[mark] === 0)))
    return <p className="py-3 text-13 text-ink-3">No text has been marked yet.</p>;
  return (
    <>
      <table className="ledger" aria-label="Marks per line">
        <LedgerHead columns={['Line', ...markOrder.map((mark): Column => [markNames[mark], 'num'])]} />
        <tbody>
          {lines.map((line, index) => (
            <tr key={index}>
              <td className="py-1.5 whitespace-normal">
                {index + 1}. {line.text}
              </td>
              {markOrder.map((mark) => (
                <td key={mark} className="num">
                  {line[mark]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {reviewers.length > 1 && (
        <table className="ledger mt-4" aria-label="Marks per reviewer">
          <LedgerHead columns={['Reviewer', ['Texts', 'num'], ['Mean marks', 'num']]} />
          <tbody>
            {reviewers.map(({ name, texts, mean }, index) => (
              <tr key={index}>
                <td className="wrap-anywhere whitespace-normal">
                  <bdi>{visibleText(name)}</bdi>
                </td>
                <td className="num">{texts}</td>
                <td className="num">
                  {mean.toFixed(1)} <span className="unit">of {lines.length}</span>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}
