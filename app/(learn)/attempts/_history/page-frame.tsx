/** The frame of a page about past work, with a link back to the reader's history or to the learner's page. */
import { Fragment, type ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { WorkOwner } from '#domain/work/access/sharing.ts';
import { Link } from '#ui/controls/link.tsx';

interface Crumb {
  title: string;
  /** Absent for the current page. */
  href?: string;
}

interface CrumbsProps {
  crumbs: readonly Crumb[];
  /** Whose work it is; null for the reader's own. */
  learner: WorkOwner | null;
  /** The reader sits an exam, which closes their history. */
  seated?: boolean;
}

interface HistoryPageFrameProps extends CrumbsProps {
  /** For two columns. */
  wide?: boolean;
  children: ReactNode;
}

export function HistoryPageFrame({ wide, children, ...crumbs }: HistoryPageFrameProps) {
  return (
    <main id="main" tabIndex={-1} className={`page outline-none ${wide ? '' : 'max-w-[1120px]'}`}>
      <Crumbs {...crumbs} />
      {children}
    </main>
  );
}

/** A learner who shares only an exam may have no page but the one for marking it. */
export const learnerHref = ({
  id,
  cohort,
  exam,
}: Pick<WorkOwner, 'id' | 'exam'> & { cohort: { id: string } }): string =>
  `/cohorts/${cohort.id}/${exam ? `exams/${exam}` : 'learners'}/${id}`;

export function Crumbs({ crumbs, learner, seated }: CrumbsProps) {
  return (
    <nav className="crumbs text-13" aria-label="Breadcrumb">
      {learner ? (
        <>
          <Link href={`/cohorts/${learner.cohort.id}`} className="truncate max-wide:hidden">
            <bdi>{visibleText(learner.cohort.name)}</bdi>
          </Link>
          <span aria-hidden="true" className="max-wide:hidden">
            /
          </span>
          <Link href={learnerHref(learner)} className="truncate">
            <bdi>{visibleText(learner.name)}</bdi>
          </Link>
        </>
      ) : (
        !seated && <Link href="/attempts">History</Link>
      )}
      {crumbs.map(({ title, href }, index) => (
        <Fragment key={title}>
          {(index > 0 || !seated) && <span aria-hidden="true">/</span>}
          {href ? (
            <Link href={href} className="truncate">
              {title}
            </Link>
          ) : (
            <span aria-current="page">{title}</span>
          )}
        </Fragment>
      ))}
    </nav>
  );
}
