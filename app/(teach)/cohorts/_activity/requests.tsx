'use client';
/** The requests for help that wait. Each name leads to the place where an instructor answers. */
import { useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { NeedLine } from './need-line.tsx';

interface RequestEntry {
  id: string;
  name: string;
  href: string;
  ago: string;
  /** The kata's short title. */
  title: string;
  question: string;
}

const firstRequests = 4;

export function Requests({ entries }: { entries: readonly RequestEntry[] }) {
  const [all, setAll] = useState(false);
  return (
    <>
      <ul className="lines">
        {(all ? entries : entries.slice(0, firstRequests)).map(({ id, title, question, ...line }) => (
          <NeedLine key={id} {...line}>
            {title}: “<bdi>{question}</bdi>”
          </NeedLine>
        ))}
      </ul>
      {entries.length > firstRequests && (
        <Button look="ghost" className="-ml-3" aria-expanded={all} onClick={() => setAll(!all)}>
          {all ? 'Show fewer' : `Show all ${entries.length}`}
        </Button>
      )}
    </>
  );
}
