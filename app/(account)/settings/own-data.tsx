/** How to download your data, and how to leave. */
import { Download } from 'lucide-react';
import { visibleText } from '../../../content/words/visible-text.ts';
import type { Actor } from '../../_server/account/actor.ts';
import { listOperatorNames, whyNoDownload } from '../../_server/account/own-data.ts';
import { buttonClass } from '../../_ui/button.tsx';
import { smallIcon } from '../../_ui/icon.ts';

const anyOf = new Intl.ListFormat('en-GB', { type: 'disjunction' });

export async function OwnData({ actor }: { actor: Actor }) {
  const [obstacle, operators] = await Promise.all([whyNoDownload(actor), listOperatorNames()]);
  return (
    <div className="flex flex-col items-start gap-3 text-ink-2">
      <p>
        One JSON file with your account details, attempts, drafts, submissions, verdicts, written work and its reviews.
      </p>
      {obstacle ? (
        <p className="note">{obstacle}</p>
      ) : (
        <a href="/settings/data" className={buttonClass()}>
          <Download {...smallIcon} /> Download your data
        </a>
      )}
      <h3 className="mt-3 text-14 text-ink">Closing your account</h3>
      <p className="wrap-anywhere">
        {actor.operator ? (
          'Ask another operator to remove your account. If you’re the only one, appoint another first.'
        ) : (
          <>
            Ask {operators.length > 0 ? <bdi>{visibleText(anyOf.format(operators))}</bdi> : 'an operator'} to remove
            your account. Only this site’s operators can do that.
          </>
        )}
      </p>
      <p>
        Removal signs you out and withdraws your records of completion. It doesn’t erase anything you submitted: your
        work, name and email stay in the site’s database, and an operator can restore the account.
      </p>
    </div>
  );
}
