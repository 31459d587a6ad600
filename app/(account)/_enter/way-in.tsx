/** Tells a visitor how to enter an installation that is new, or has demo data. It never knows a password. */
import { commandLine } from '#contract/command/command-line.ts';

export function WayIn({ isNew, demo }: { isNew: boolean; demo: { email: string } | null }) {
  if (demo === null)
    return (
      isNew && (
        <p className="note">
          There are no accounts yet. Create the first one with the link printed when the server started.
        </p>
      )
    );
  return (
    <div className="note flex-col gap-1">
      <p>
        <b>{isNew ? 'This is a demo.' : 'This site also has a demo.'}</b> To see its made-up class, sign in as{' '}
        <code translate="no">{demo.email}</code>, with the password that{' '}
        <code translate="no">{commandLine('seed:demo')}</code> printed. If someone else ran it, ask them.
      </p>
      {isNew && <p>Create the first real account with the link printed when the server started.</p>}
    </div>
  );
}
