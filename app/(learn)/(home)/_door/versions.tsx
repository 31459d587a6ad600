/** The example's two programs, each with its lines, its verdict and its steps. Server only. */
import { example } from '#content/front-door/example.ts';
import { CauseNumber } from '#ui/execution/story/cause-number.tsx';
import { citedParts } from '#ui/execution/story/citations.ts';
import { colourLines } from '#ui/listing/colour-lines.ts';
import { DiamondX } from '#ui/signs/diamond-x.ts';
import { Held, Status } from '#ui/signs/status.tsx';
import type { Version } from './player.tsx';
import { stepsOf } from './steps.ts';

const { rule, wrong, fixed } = example;

export const wrongVersion = (): Version => ({
  code: <Excerpt lines={wrong.lines} mark="bg-shu-soft" />,
  remark: 'Line 3 counts replies',
  outcome: (
    <Status tone="broken" glyph={DiamondX}>
      Two leaders in one term
    </Status>
  ),
  verdict: (
    <>
      <p className="text-13 text-ink-2">Rule broken: “{rule}”.</p>
      <p className="prose mt-2 *:mt-0">
        {citedParts(wrong.message, wrong).map((part) =>
          part.kind === 'text' ? (
            part.text
          ) : (
            <span key={part.number} className="whitespace-nowrap">
              {part.word} <CauseNumber {...part} />
            </span>
          ),
        )}{' '}
        The network delivered node 3’s vote twice, and line 3 counted both.
      </p>
    </>
  ),
  steps: stepsOf(wrong.trace, wrong),
});

export const fixedVersion = (): Version => ({
  code: <Excerpt lines={fixed.lines} mark="bg-held-soft" />,
  remark: 'A Set counts voters',
  outcome: <Held>One leader</Held>,
  verdict: (
    <>
      <p className="text-13 text-ink-2">Rule passed: “{rule}”.</p>
      <p className="prose mt-2 *:mt-0">
        The same messages arrive. Node 1 wins as before&nbsp;
        <CauseNumber number={1} broken={false} />. But <code translate="no">voters</code> is a Set, so the copy of node
        3’s vote adds nothing&nbsp;
        <CauseNumber number={2} broken={false} />, and node 4 stays a candidate.
      </p>
    </>
  ),
  steps: stepsOf(fixed.trace, { causes: wrong.causes }),
});

/** `mark`: the class of the line in which the programs differ. */
async function Excerpt({ lines, mark }: { lines: readonly string[]; mark: string }) {
  const coloured = await colourLines(lines, 'javascript');
  return (
    <pre
      translate="no"
      className="my-2 rounded-1 bg-sunken py-2 text-12 leading-5 whitespace-pre-wrap wide:my-3 wide:text-13 wide:leading-6"
    >
      {coloured.map((tokens, row) => (
        <span
          key={row}
          className={`flex gap-2 pl-2 ${wrong.lines[row] === fixed.lines[row] ? '' : `${mark} forced-colors:outline`}`}
        >
          <span className="text-ink-3 select-none">{row + 1}</span>
          <code translate="no">
            {tokens.map(({ text, className }, nth) => (
              <span key={nth} className={className}>
                {text}
              </span>
            ))}
          </code>
        </span>
      ))}
    </pre>
  );
}
