'use client';
/** Shows an error of ours, in ochre rather than vermilion, with a reference to quote and a next step. */
import { Server } from 'lucide-react';
import { Button, buttonClass } from '../controls/button.tsx';
import { smallIcon } from '../signs/icon.ts';

/**
 * `digest`: what Next writes beside the error in the server's log; absent for an error in the browser. Without `retry`,
 * a link reloads the page, which works even if no script runs.
 */
export function OurFault({ digest, retry }: { digest?: string; retry?: () => void }) {
  return (
    <div className="note note-ochre" role="alert">
      <Server {...smallIcon} />
      <div>
        <h1 className="text-13 leading-normal tracking-normal">Couldn’t load this page</h1>
        <p>
          Your work is safe.
          {digest && (
            <>
              {' '}
              Reference <code translate="no">{digest}</code>.
            </>
          )}
        </p>
        {retry ? (
          <Button className="mt-2" onClick={retry}>
            Try again
          </Button>
        ) : (
          <a href="" className={buttonClass({}, 'mt-2')}>
            Try again
          </a>
        )}
      </div>
    </div>
  );
}
