/** The queue's filter: folds of links, so that it needs no script. */
import { ChevronDown } from 'lucide-react';
import { grouped } from '#contract/text/counted.ts';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import type { FilterChoice, FilterMenu } from './filter-menus.ts';

export function Filter({ menus }: { menus: readonly FilterMenu[] }) {
  return (
    <nav aria-label="Filter" className="queue-filter">
      {menus.map(({ label, choices }) => {
        const chosen = choices.find((choice) => choice.chosen);
        return (
          // The key folds the menu after a choice that leads to the same text.
          <details key={`${label} ${chosen?.href}`} name="queue-filter">
            <summary>
              <span className="sr-only">{label}: </span>
              <bdi className="truncate">{chosen?.name ?? 'Some texts'}</bdi>
              <ChevronDown {...smallIcon} />
            </summary>
            <Choices choices={choices} />
          </details>
        );
      })}
    </nav>
  );
}

export function Choices({ choices }: { choices: readonly FilterChoice[] }) {
  return (
    <ul className="filter-choices">
      {choices.map(({ name, count, href, nested, chosen }) => (
        <li key={href}>
          <Link href={href} className="quiet" data-nested={nested || undefined} aria-current={chosen || undefined}>
            <bdi>{name}</bdi> <span>{grouped(count)}</span>
          </Link>
        </li>
      ))}
    </ul>
  );
}
