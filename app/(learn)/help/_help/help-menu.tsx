/** The manual's parts, with the current page's part open. */
import type { Part } from '#server/entrances/help/manual.ts';
import { Link } from '#ui/controls/link.tsx';
import { addressOf } from './addresses.ts';

export function HelpMenu({ parts, current }: { parts: Part[]; current: string }) {
  return (
    <nav aria-label="Help" className="wide:sticky wide:top-8 print:hidden">
      {parts.map(({ title, guides }) => (
        <details key={title} name="help" open={guides.some(({ name }) => name === current)}>
          <summary className="py-1 font-medium">{title}</summary>
          <div className="flex flex-wrap gap-x-5 pb-2 pl-4 wide:flex-col">
            {guides.map((guide) => (
              <Link
                key={guide.name}
                href={addressOf(guide.name)}
                aria-current={guide.name === current ? 'page' : undefined}
                className={guide.name === current ? 'quiet py-1 font-medium' : 'py-1'}
              >
                {guide.title}
              </Link>
            ))}
          </div>
        </details>
      ))}
    </nav>
  );
}
