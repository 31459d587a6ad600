/** How to download your data, and how to leave. */
import { Download } from 'lucide-react';
import { visibleText } from '#content/words/visible-text.ts';
import { withOr } from '#contract/text/lists.ts';
import { selectOwnRequest } from '#server/people/erasure/queries.ts';
import { mayAskForErasure } from '#server/people/erasure/requests.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listOperatorNames, whyNoDownload } from '#server/summaries/own-data/download.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { ErasureRequest } from './erasure-request.tsx';

export async function OwnData({ actor }: { actor: Actor }) {
  const [obstacle, request, mayAsk, operators] = await Promise.all([
    whyNoDownload(asViewer(actor)),
    selectOwnRequest(actor),
    mayAskForErasure(actor),
    listOperatorNames(),
  ]);
  return (
    <div className="flex flex-col items-start gap-3 text-ink-2">
      <p>
        One JSON file with your account details, attempts, code, submissions, verdicts, written work and its reviews.
      </p>
      {obstacle ? (
        <p className="note">{obstacle}</p>
      ) : (
        <a href="/settings/data" className={buttonClass()}>
          <Download {...smallIcon} /> Download your data
        </a>
      )}
      <h3 className="mt-3 text-14 text-ink">Erasing your account</h3>
      <p className="wrap-anywhere">
        Erasure deletes your account, work, grades and records for good. Your reviews and comments on other people’s
        work stay, without your name. An operator
        {operators.length > 0 && !actor.operator && (
          <>
            {' '}
            (<bdi>{visibleText(withOr(operators))}</bdi>)
          </>
        )}{' '}
        decides, because some data may have to be kept.
      </p>
      <ErasureRequest request={request} obstacle={mayAsk.kind === 'denied' ? mayAsk.message : null} />
    </div>
  );
}
