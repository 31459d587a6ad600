'use client';
/** What runs inside a platform's frame. */
import { useEffect, useState } from 'react';
import type { FrameNews } from '#server/entrances/lti/deep-link.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';

const everyMs = 1000;

const submit = (form: HTMLFormElement | null): void => form?.submit();

/** Leads to a tab of our own. If an instructor chooses assignments there, it takes them to the platform. */
export function Frame({ frame, login }: { frame: string; login: string | undefined }) {
  const [news, setNews] = useState<FrameNews>({ kind: login ? 'unopened' : 'waiting' });
  useEffect(() => {
    const ask = async () => setNews((await readNews(frame).catch(() => null)) ?? { ...news });
    const timer = news.kind === 'waiting' ? setTimeout(ask, everyMs) : undefined;
    // They may have opened the link from its menu, or before this script ran.
    if (news.kind === 'unopened') document.addEventListener('visibilitychange', ask);
    return () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', ask);
    };
  }, [frame, news]);

  if (news.kind === 'chosen')
    return (
      <form method="post" action={news.url} ref={submit}>
        <input type="hidden" name="JWT" value={news.token} />
        <p role="status">Adding your assignments…</p>
      </form>
    );
  if (!login) return <p role="status">Going back to your course…</p>;
  // Moodle answers each login only once.
  if (news.kind !== 'unopened')
    return <p role="status">It’s open in another tab. To open it again, reload this page.</p>;
  const wait = () => setNews({ kind: 'waiting' });
  return (
    <a href={login} target="_blank" className={buttonClass({ look: 'primary', size: 'big' })} onClick={wait}>
      Open in a new tab
    </a>
  );
}

async function readNews(frame: string): Promise<FrameNews | null> {
  const answer = document.hidden ? null : await fetch(`/api/lti/frames/${frame}`, { method: 'POST' });
  return answer?.ok ? (answer.json() as Promise<FrameNews | null>) : null;
}

export function FinishRegistration() {
  const close = () =>
    ((window.opener as Window | null) ?? window.parent).postMessage({ subject: 'org.imsglobal.lti.close' }, '*');
  return (
    <>
      <p>The tool is registered. Next, activate it on the platform.</p>
      <Button look="primary" size="big" onClick={close}>
        Continue
      </Button>
    </>
  );
}
