'use client';
/** Shows a page until a sitting begins in this browser. The tab keeps its address, for after the exam. */
import { useEffect, useState, type ReactNode } from 'react';
import { watchForSitting } from './earlier-pages.ts';

export function UntilExam({ children }: { children: ReactNode }) {
  const [isClosed, setClosed] = useState(false);
  useEffect(() => watchForSitting(() => setClosed(true)), []);
  if (!isClosed) return children;
  return (
    <main id="main" className="page">
      <div className="mx-auto mt-[16vh] max-w-[30rem]">
        <h1 className="text-20 tracking-normal">This page closed for your exam</h1>
        <p className="mt-2 mb-4 text-ink-2">
          Your work is kept. Reload to go to your exam, or to get this page back once the exam has ended.
        </p>
        <button type="button" className="btn btn-primary" onClick={() => location.reload()}>
          Reload
        </button>
      </div>
    </main>
  );
}
