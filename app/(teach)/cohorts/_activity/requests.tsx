'use client';
/** The requests for help that wait. Each name leads to the place where an instructor answers. */
import { NeedLine } from './need-line.tsx';
import { useFirst } from './use-first.tsx';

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
  const { shown, showAll } = useFirst(entries, firstRequests);
  return (
    <>
      <ul className="lines">
        {shown.map(({ id, title, question, ...line }) => (
          <NeedLine key={id} {...line}>
            {title}: “<bdi>{question}</bdi>”
          </NeedLine>
        ))}
      </ul>
      {showAll}
    </>
  );
}
