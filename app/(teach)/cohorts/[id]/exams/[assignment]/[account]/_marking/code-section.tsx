'use client';
/** A learner's code under a heading, with a link to its own page. */
import { useMemo, type Ref } from 'react';
import type { Language } from '#contract/language/languages.ts';
import { Link } from '#ui/controls/link.tsx';
import { Listing } from '#ui/listing/listing.tsx';

/** Far more than a solution has. A source of nothing but line breaks would otherwise stall the page. */
const linesMax = 2000;

interface CodeSectionProps {
  title: string;
  code: { language: Language; source: string };
  page: { of: 'submission' | 'draft'; href: string };
  marked?: number[];
  ref?: Ref<HTMLElement>;
}

export function CodeSection({ title, code: { language, source }, page, marked = [], ref }: CodeSectionProps) {
  const lines = useMemo(() => source.split(/\r\n|\r|\n/), [source]);
  return (
    <section aria-label={title} className="min-w-0">
      <div className="mb-2 flex items-baseline justify-between gap-4">
        <h2>{title}</h2>
        <Link href={page.href} className="shrink-0 text-13">
          {`Open the ${lines.length > linesMax ? 'whole ' : ''}${page.of}`}
        </Link>
      </div>
      <div className="border border-line bg-panel py-2">
        <Listing ref={ref} lines={lines} language={language} marked={marked} excerpt={{ first: 1, last: linesMax }} />
      </div>
    </section>
  );
}
