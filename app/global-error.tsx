'use client';
/** Replaces the whole page if even the layout failed, so it brings its own. */
import './globals.css';
import { Mark } from '#ui/shell/brand.tsx';
import { OurFault } from '#ui/shell/our-fault.tsx';

export default function GlobalError({ error }: { error: Error & { digest?: string } }) {
  return (
    <html lang="en">
      <body>
        <title>Quorum Dojo</title>
        <header className="topbar font-semibold">
          <Mark /> Quorum Dojo
        </header>
        <main className="page">
          <div className="mx-auto mt-[12vh] max-w-[30rem]">
            <OurFault digest={error.digest} />
          </div>
        </main>
      </body>
    </html>
  );
}
