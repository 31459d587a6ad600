/** Replaces earlier work while a from-memory attempt is open, or an exam closes its kata. */
import { EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Wait } from '#content/kata-definition/kata.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { withAnd } from '#contract/text/lists.ts';
import { Link } from '../controls/link.tsx';
import { smallIcon } from '../signs/icon.ts';

/** `exam` is the title of the exam that hides `kata`. Without it, an attempt from memory does. */
type Hiding = { kata: string; exam?: string; awaits?: Exclude<Wait, 'practice'> };

interface HiddenNotesProps {
  hidings: readonly Hiding[];
  titleOf(kata: string): string;
}

/** One note per attempt or exam. */
export function HiddenNotes({ hidings, titleOf }: HiddenNotesProps) {
  const byCause = Map.groupBy(hidings, ({ kata, exam, awaits }) => (exam === undefined || awaits ? kata : exam));
  return [...byCause].map(([cause, all]) => {
    const { kata, exam, awaits } = all[0]!;
    const titles = withAnd(all.map((one) => titleOf(one.kata)));
    if (exam === undefined)
      return (
        <Note key={cause} href={`/katas/${kata}`} way="Continue attempt">
          <b>Hidden while your from-memory attempt is open.</b> Your earlier attempts, code and written work for{' '}
          {titles} will reappear when it ends.
        </Note>
      );
    const name = <bdi>{visibleText(exam)}</bdi>;
    const waits = {
      verdicts: <>until your instructor releases the exam “{name}”</>,
      others: <>until the exam “{name}” is over for everyone</>,
      copy: 'while another cohort uses the kata',
    };
    return awaits ? (
      <Note key={cause} href={`/katas/${kata}`} way="See your points">
        <b>Hidden {waits[awaits]}.</b> Your work on {titles} will reappear afterwards.
      </Note>
    ) : (
      <Note key={cause} href="/exam" way="Go to the exam">
        <b>Hidden until you have sat your exam “{name}”.</b> Earlier work on {titles} will reappear then, or when the
        exam’s window closes.
      </Note>
    );
  });
}

function Note({ href, way, children }: Record<'href' | 'way', string> & { children: ReactNode }) {
  return (
    <div className="note max-w-[60ch]">
      <EyeOff {...smallIcon} />
      <div>
        <p className="wrap-anywhere">{children}</p>
        <p className="mt-2">
          <Link href={href}>{way}</Link>
        </p>
      </div>
    </div>
  );
}
