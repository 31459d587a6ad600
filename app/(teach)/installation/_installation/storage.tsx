/** Where the work is kept: disk, database and the last backup. */
import { counted } from '#contract/text/counted.ts';
import type { Figures } from '#server/summaries/installation/figures.ts';
import type { Warning } from '#server/summaries/installation/warnings.ts';
import { freeWords, sizeWords } from '#ui/text/disk-words.ts';
import { Moment } from '#ui/time/moment.tsx';
import { percent } from './figure-words.ts';
import { Fact, Section } from './section.tsx';

export function Storage({ figures, warnings }: { figures: Figures; warnings: Warning[] }) {
  const { disk, database, migrations, backup } = figures;
  const tone = (about: string): string | undefined =>
    warnings.some(({ kind }) => kind.startsWith(about)) ? 'font-medium text-ochre' : undefined;
  return (
    <Section title="Disk and backup">
      <dl className="installation-facts">
        <div>
          <dt>Disk</dt>
          <dd className={tone('disk')}>{disk ? freeWords(disk) : 'on your database server'}</dd>
          {disk && (
            <dd className="meter w-full" aria-hidden="true">
              <i style={{ width: percent(1 - disk.freeBytes / disk.totalBytes) }} />
            </dd>
          )}
        </div>
        <Fact name="Database">{sizeWords(database.bytes)}</Fact>
        <Fact name="PostgreSQL">
          {database.version.split(' ')[0]}
          {database.builtIn && ', built in'} <span className="unit">{counted(migrations.applied, 'migration')}</span>
        </Fact>
        <Fact name="Last backup">
          <span className={tone('backup')}>
            {backup.last ? <Moment ms={Date.parse(backup.last.at)} /> : backup.unreadable ? 'unknown' : 'none yet'}
          </span>{' '}
          {backup.last && <span className="unit">{sizeWords(Math.max(backup.last.bytes, 1e6))}</span>}
        </Fact>
        {!backup.daily && <Fact name="Daily backups">off</Fact>}
      </dl>
    </Section>
  );
}
