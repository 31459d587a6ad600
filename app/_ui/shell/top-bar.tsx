'use client';
/** The bar above every page but the workbench, which has one of its own made of the same parts. */
import { CircleHelp, Keyboard, Menu, Search } from 'lucide-react';
import { usePathname } from 'next/navigation';
import { buttonClass } from '../controls/button.tsx';
import { Disclosure, panelItem } from '../controls/disclosure.tsx';
import { Link, useLinkStatus } from '../controls/link.tsx';
import { icon, smallIcon } from '../signs/icon.ts';
import { AccountMenu, type Person } from './account-menu.tsx';
import { Brand } from './brand.tsx';
import { useCommands } from './commands.tsx';
import { barPages, isWithin, teachingPages } from './destinations.ts';
import { ExamMenu } from './exam-menu.tsx';
import { useInExam } from './examinee.ts';

export function TopBar({ person }: { person: Person }) {
  return useInExam() ? <ExamBar /> : <SiteBar person={person} />;
}

function ExamBar() {
  return (
    <header className="topbar">
      <Brand />
      <nav className="flex-1 text-14" aria-label="Main">
        <Link href="/exam">Back to the exam</Link>
      </nav>
      <ExamMenu />
    </header>
  );
}

function SiteBar({ person }: { person: Person }) {
  const path = usePathname();
  const commands = useCommands();
  const taught = commands ? teachingPages(commands.teaching) : [];
  const links = [...barPages, ...taught].map((page) => ({
    href: page.href,
    title: page.title,
    count: 'count' in page ? page.count : undefined,
    current: isWithin(path, page) ? ('page' as const) : undefined,
  }));
  return (
    <header className="topbar">
      <Brand />
      <nav className="tabs flex-1 gap-5 whitespace-nowrap" aria-label="Main">
        {links.map(({ href, title, count, current }) => (
          <Link key={href} href={href} aria-current={current} className="tab relative text-14 max-wide:hidden">
            {title} <Count count={count} />
            <OnItsWay />
          </Link>
        ))}
      </nav>
      <GoToButton />
      <AccountMenu person={person} />
      <Disclosure label="Menu" button={<Menu {...icon} />} className="wide:hidden">
        <nav aria-label="Menu">
          {links.map(({ href, title, count, current }) => (
            <Link key={href} href={href} aria-current={current} className={`${panelItem} relative`}>
              {title} <Count count={count} />
              <OnItsWay />
            </Link>
          ))}
        </nav>
        <button type="button" className={panelItem} onClick={commands?.showKeys}>
          <Keyboard {...icon} /> Shortcuts
        </button>
        <Link href="/help" className={panelItem}>
          <CircleHelp {...icon} /> Help
        </Link>
      </Disclosure>
    </header>
  );
}

/**
 * Underlines a link whose page takes longer than 200 ms. Pages have no loading.tsx, because a streamed page stays
 * hidden without scripts.
 */
function OnItsWay() {
  const { pending } = useLinkStatus();
  return pending && <span className="skeleton absolute inset-x-0 bottom-0 border-b-2 border-dotted border-ai" />;
}

const Count = ({ count }: { count: number | undefined }) =>
  count ? (
    <span className="count">
      {count}
      <span className="sr-only"> waiting</span>
    </span>
  ) : null;

/** Opens "Go to". On a phone it shows only the icon. */
function GoToButton() {
  const commands = useCommands();
  return (
    <button
      type="button"
      className={buttonClass({ look: 'ghost' }, 'max-wide:w-control max-wide:p-0')}
      aria-label="Go to, Ctrl K"
      onClick={commands?.goTo}
    >
      <Search {...smallIcon} />
      <span className="max-wide:hidden">Go to</span>{' '}
      <kbd className="max-wide:hidden" translate="no">
        Ctrl K
      </kbd>
    </button>
  );
}
