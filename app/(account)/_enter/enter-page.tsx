/** The frame of the sign-in and sign-up pages: the form, and beside it a drawing of a successful election. */
import type { ReactNode } from 'react';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';
import { Drawing } from '#ui/execution/diagram/svg/drawing.tsx';
import { Mark } from '#ui/shell/brand.tsx';
import { election } from './election.ts';

export function EnterPage({ children, foot }: { children: ReactNode; foot?: ReactNode }) {
  return (
    <div className="grid grid-cols-2 max-wide:grid-cols-1 max-wide:grid-rows-[120px_1fr]">
      <main className="flex min-h-dvh flex-col px-10 py-8 max-wide:min-h-[calc(100dvh-120px)] max-wide:px-4 max-wide:pt-5 max-wide:pb-6">
        <a href="/" className="quiet flex items-center gap-2 self-start font-semibold tracking-[-0.005em]">
          <Mark background="page" />
          Quorum Dojo
        </a>
        <div className="m-auto flex w-full max-w-96 flex-col gap-4 py-8 max-wide:mt-0 max-wide:max-w-[28rem] max-wide:py-6">
          {children}
        </div>
        {foot && <div className="mx-auto w-full max-w-96 max-wide:max-w-[28rem]">{foot}</div>}
      </main>
      <aside
        aria-hidden="true"
        className="relative overflow-hidden border-l border-line bg-panel max-wide:order-first max-wide:border-b max-wide:border-l-0"
      >
        <ElectionArt />
      </aside>
    </div>
  );
}

const width = 620;
const height = 900;

/** Draws the election in election.ts to fill the available space. It is decoration, so screen readers skip it. */
function ElectionArt() {
  const layout = layoutSpaceTime(election, { size: 'art', width, height });
  return (
    <svg
      className="st st-art absolute inset-0 size-full"
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="xMidYMin slice"
      aria-hidden="true"
    >
      <Drawing layout={layout} id="election" />
    </svg>
  );
}
