'use client';
/** Opens a comparison with another submission for the same kata. */
import { useRouter } from 'next/navigation';
import { useEffect, useState } from 'react';
import type { SubmissionRow } from '#contract/job/submit.ts';
import { Button } from '#ui/controls/button.tsx';
import { Select } from '#ui/controls/select.tsx';
import { outcomes } from '#ui/signs/status.tsx';
import { momentLabel } from '#ui/time/moment-label.ts';
import '#ui/history/compare.css';

type Other = Pick<SubmissionRow, 'id' | 'createdAt' | 'shown' | 'headway' | 'summary'>;

/** `others`: newest first. */
export function CompareWith({ id, others }: { id: string; others: readonly Other[] }) {
  const router = useRouter();
  const [chosen, setChosen] = useState(others[0]?.id);
  // Times are in the reader's zone, which the server does not know.
  const [awake, setAwake] = useState(false);
  useEffect(() => setAwake(true), []);
  if (others.length < 2 || chosen === undefined) return null;
  const compare = () => {
    const at = others.findIndex((one) => one.id === chosen);
    // Version 7 UUIDs sort by creation time, so the older submission goes on the left.
    const [left, right] = others[at]!.id < id ? [chosen, id] : [id, chosen];
    router.push(`/submissions/${left}/compare/${right}`);
  };
  return (
    <span className="compare-form">
      <label className="compare-pick">
        <span className="shrink-0">Compare with</span>
        <Select box="min-w-0" value={chosen} onChoose={setChosen}>
          {others.map((other) => (
            <option key={other.id} value={other.id}>
              {awake ? momentLabel(new Date(other.createdAt), new Date()) : other.id.slice(-4)}
              {other.shown && `, ${other.headway ?? outcomes[other.shown].word}`}
              {other.shown === 'passed' && other.summary && `. ${other.summary}`}
            </option>
          ))}
        </Select>
      </label>
      <Button onClick={compare}>Compare</Button>
    </span>
  );
}
