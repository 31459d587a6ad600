/** What a reviewer may want beside a text: an argument's code, or the other explanations of its kata. */
import { ExternalLink, ListChecks } from 'lucide-react';
import type { ArgumentCode } from '#domain/work/writing/argument-code.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';

const look = buttonClass({}, 'btn-slim');

/** It opens another tab, so that the reviewer can lay the code beside the argument. */
export function CodeLink({ code }: { code: ArgumentCode }) {
  if (code.kind === 'none') return <span className="text-12 text-ink-3">No code was submitted</span>;
  if (code.kind === 'not-shared') return <span className="text-12 text-ink-3">The code isn’t shared with you</span>;
  return (
    <a href={`/submissions/${code.submission}`} target="_blank" className={look}>
      {code.kind === 'passed' ? 'View the code that passed' : 'View the latest code (no pass)'}
      <ExternalLink {...smallIcon} />
    </a>
  );
}

export function TogetherLink({ href }: { href: string }) {
  return (
    <Link href={href} className={look}>
      <ListChecks {...smallIcon} /> Review a page at once
    </Link>
  );
}
