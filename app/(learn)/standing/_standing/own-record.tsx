'use client';
/** The learner's valid record: a link to open or copy, and a button to withdraw it after confirming. */
import { useState } from 'react';
import { copyText } from '#ui/browser/copy-text.ts';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { WithdrawRecord } from './withdraw-record.tsx';

interface OwnRecordProps {
  token: string;
  issuedAtMs: number;
  /** Whether other machines can reach the site. */
  reachable: boolean;
}

export function OwnRecord({ token, issuedAtMs, reachable }: OwnRecordProps) {
  const [said, setSaid] = useState('');
  const [withdrawing, setWithdrawing] = useState(false);
  const path = `/records/${token}`;
  const copy = async () => {
    const copied = await copyText(new URL(path, location.href).href);
    setSaid(copied ? 'Copied' : 'Couldn’t copy the link. Open the record and copy it from the address bar.');
  };
  return (
    <>
      <p className="mt-2 text-13">
        <Link href={path}>Your record</Link>
        <span className="text-ink-2">
          {' '}
          created <Moment ms={issuedAtMs} />.{' '}
          {reachable
            ? 'Anyone with the link can view it.'
            : 'Its link works only on this machine. To share it, print it to a PDF.'}
        </span>
      </p>
      <p className="mt-3 flex flex-wrap items-center gap-2">
        <Button onClick={() => void copy()}>Copy link</Button>
        <Button look="ghost" onClick={() => setWithdrawing(true)}>
          Withdraw
        </Button>
        <span role="status" className="text-12 text-ink-2">
          {said}
        </span>
      </p>
      {withdrawing && <WithdrawRecord token={token} onClose={() => setWithdrawing(false)} />}
    </>
  );
}
