'use client';
/** Creates a record, and then offers its link to open or copy, and a button to withdraw it. */
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState, useTransition } from 'react';
import { makeOwnRecord } from '#server/summaries/record/actions.ts';
import { copyText } from '#ui/browser/copy-text.ts';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { WithdrawRecord } from './withdraw-record.tsx';

interface ValidRecord {
  token: string;
  issuedAtMs: number;
}

interface RecordControlsProps {
  /** Null for the record of completion. */
  track: string | null;
  record: ValidRecord | null;
  /** Whether Create record is the screen's filled button. */
  primary: boolean;
  /** The id of the record's heading, because all records' controls have the same names. */
  describedBy: string;
}

export function RecordControls({ record, ...props }: RecordControlsProps) {
  const box = useRef<HTMLDivElement>(null);
  const shownToken = useRef(record?.token);
  // Creating or withdrawing a record removes the button that had the focus.
  useEffect(() => {
    if (shownToken.current !== record?.token) box.current?.querySelector<HTMLElement>('a, button')?.focus();
    shownToken.current = record?.token;
  }, [record?.token]);
  return (
    <div ref={box} className="mt-1.5 print:hidden">
      {record ? <ShareRecord {...record} describedBy={props.describedBy} /> : <MakeRecord {...props} />}
    </div>
  );
}

function MakeRecord({ track, primary, describedBy }: Omit<RecordControlsProps, 'record'>) {
  const router = useRouter();
  const [refusal, setRefusal] = useState<string | null>(null);
  const [pending, startTransition] = useTransition();
  const make = () => {
    if (pending) return;
    startTransition(async () => {
      try {
        const made = await makeOwnRecord(track ?? undefined);
        if (made.kind === 'refused') setRefusal(made.message);
        else router.refresh();
      } catch {
        setRefusal('Couldn’t reach the server. The record wasn’t created. Try again in a moment.');
      }
    });
  };
  return (
    <>
      <Button
        look={primary ? 'primary' : 'plain'}
        aria-disabled={pending}
        aria-describedby={describedBy}
        onClick={make}
      >
        Create record
      </Button>
      <RefusalNote message={refusal} className="mt-3" />
    </>
  );
}

function ShareRecord({ token, issuedAtMs, describedBy }: ValidRecord & { describedBy: string }) {
  const [said, setSaid] = useState('');
  const [withdrawing, setWithdrawing] = useState(false);
  const path = `/records/${token}`;
  const copy = async () => {
    const copied = await copyText(new URL(path, location.href).href);
    setSaid(copied ? 'Copied' : 'Couldn’t copy the link. Open the record and copy it from the address bar.');
  };
  return (
    <>
      <p className="text-13 text-ink-2">
        <Link href={path} aria-describedby={describedBy}>
          Your record
        </Link>{' '}
        shows your work as of <Moment ms={issuedAtMs} />.
      </p>
      <p className="mt-1.5 flex flex-wrap items-center gap-2">
        <Button aria-describedby={describedBy} onClick={() => void copy()}>
          Copy link
        </Button>
        <Button look="ghost" aria-describedby={describedBy} onClick={() => setWithdrawing(true)}>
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
