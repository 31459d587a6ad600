/** Requests for erasure that wait, and erased accounts that are still in a backup. */
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { OpenErasures } from '#server/people/erasure/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { erasureHref } from './view.ts';

export function Erasures({ requests, lingering }: OpenErasures) {
  return (
    <>
      {requests.length > 0 && (
        <div className="mt-3">
          <b className="text-ochre">{counted(requests.length, 'person has', 'people have')} asked to be erased.</b>
          <ul>
            {requests.map(({ id, name, email, askedAt }) => (
              <li key={id} className="py-1 wrap-anywhere text-ink-2">
                <Link href={erasureHref(id)} className="underline">
                  Review the request from <bdi>{visibleText(name)}</bdi>
                </Link>{' '}
                (<bdi>{email}</bdi>, <Moment ms={askedAt.getTime()} />)
              </li>
            ))}
          </ul>
        </div>
      )}
      {lingering.length > 0 && (
        <details className="mt-1 text-ink-2">
          <summary className="cursor-pointer py-1">
            Backups may still hold {counted(lingering.length, 'erased account')}
          </summary>
          <ul>
            {lingering.map(({ id, erasedAt }) => (
              <li key={id} className="py-1">
                <Link href={erasureHref(id)}>
                  Account …{id.slice(-8)}, erased <Moment ms={erasedAt.getTime()} />
                </Link>
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
