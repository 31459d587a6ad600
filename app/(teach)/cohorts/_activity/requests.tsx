'use client';
/** The requests for help that wait. Each name leads to the place where an instructor answers. */
import { agoText } from '../_board/cell-words.ts';
import { useFirst } from '../_panel/use-first.tsx';
import { NeedLine } from './need-line.tsx';
import type { Needs } from './needs.ts';

const firstRequests = 4;

export function Requests({ asking, nowMs }: { asking: Needs['asking']; nowMs: number }) {
  const { shown, showAll } = useFirst(asking, firstRequests);
  return (
    <>
      <ul className="lines">
        {shown.map(({ id, name, href, since, about, question }) => (
          <NeedLine key={id} name={name} href={href} ago={agoText(since.getTime(), nowMs)}>
            <bdi>{about}</bdi>: “<bdi>{question}</bdi>”
          </NeedLine>
        ))}
      </ul>
      {showAll}
    </>
  );
}
