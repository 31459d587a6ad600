/** The warnings, worst first, each with one action. */
import {
  Archive,
  Clock,
  Cpu,
  Database,
  Eraser,
  HardDrive,
  Lock,
  Mail,
  Server,
  ShieldAlert,
  TriangleAlert,
  type LucideIcon,
} from 'lucide-react';
import type { Warning } from '#server/summaries/installation/warnings.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { icon } from '#ui/signs/icon.ts';
import { Held } from '#ui/signs/status.tsx';
import { Section } from './section.tsx';
import { warningWords } from './warning-words.ts';

const glyphs: Record<Warning['kind'], LucideIcon> = {
  'cannot-write': TriangleAlert,
  'disk-full': HardDrive,
  'migrations-missing': Database,
  'sign-on-fails': Lock,
  'no-worker': Server,
  'judge-starved': Cpu,
  'queue-stuck': Clock,
  'no-worker-for': Server,
  'backup-failed': Archive,
  'backup-unreadable': Archive,
  'backup-old': Archive,
  'walls-missing': ShieldAlert,
  'internal-errors': Server,
  'queue-slow': Clock,
  'mail-stuck': Mail,
  'mail-fails': Mail,
  'platform-fails': Server,
  'locked-out': Lock,
  'erasure-requested': Eraser,
  'site-outdated': Database,
  'disk-filling': HardDrive,
};

export function Needs({ warnings }: { warnings: Warning[] }) {
  return (
    <Section title="Needs you" aside={warnings.length || undefined}>
      {warnings.length === 0 ? (
        <p className="py-3">
          <Held>No warnings</Held>
        </p>
      ) : (
        <ol className="installation-needs">
          {warnings.map((warning, index) => (
            <Need key={warning.kind} warning={warning} isWorst={index === 0} />
          ))}
        </ol>
      )}
    </Section>
  );
}

function Need({ warning, isWorst }: { warning: Warning; isWorst: boolean }) {
  const words = warningWords(warning);
  const Glyph = glyphs[warning.kind];
  const action = buttonClass({ look: isWorst ? 'primary' : 'plain' }, 'installation-action');
  return (
    <li>
      <Glyph {...icon} />
      <h3 className="text-14">{words.title}</h3>
      <p className="text-13 text-ink-2">{words.detail}</p>
      {'href' in words ? (
        <Link href={words.href} className={action}>
          {words.link}
        </Link>
      ) : (
        <details>
          <summary className={action}>
            How to fix it<span className="sr-only">: {words.title}</span>
          </summary>
          <p className="mt-2 rounded-1 bg-sunken px-3 py-2 text-13">
            {words.fix}
            {words.command && (
              <code translate="no" className="mt-1 block">
                {words.command}
              </code>
            )}
          </p>
        </details>
      )}
    </li>
  );
}
