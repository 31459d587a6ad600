'use client';
/**
 * The cohort's time zone, typed or chosen from a list that starts with the reader's own. Shows the time there and the
 * next clock change.
 */
import { useEffect, useId, useState, useSyncExternalStore } from 'react';
import { computesWith, nextClockChange, wallAt } from '#contract/teaching/moment-of.ts';
import { findZone, listZones, zoneWords } from '#contract/teaching/zones.ts';
import { dayWords, timeOf } from '#contract/text/wall-time.ts';
import { Button } from '#ui/controls/button.tsx';
import { Field } from '#ui/controls/field.tsx';

interface ZoneFieldProps {
  value: string;
  nowMs: number;
  onChange(value: string): void;
}

const never = () => () => undefined;

export function ZoneField({ value, nowMs, onChange }: ZoneFieldProps) {
  const id = useId();
  const [listed, setListed] = useState(false);
  const own = useSyncExternalStore(never, ownZone, () => null);
  const zone = findZone(value);
  const wall = zone !== null && computesWith(zone) ? wallAt(nowMs, zone) : null;
  const change = wall && nextClockChange(nowMs, zone!);
  const changeWords =
    change && ` The clocks go ${change.direction} on ${dayWords(change.wall, wall)}; dates keep their local time.`;
  return (
    <div className="max-w-[28rem]">
      <Field
        label={<>Time zone{wall && <TimeThere zone={zone!} known={timeOf(wall)} />}</>}
        hint={`All dates use this time zone.${changeWords ?? ''}`}
        name="zone"
        list={id}
        required
        autoComplete="off"
        spellCheck={false}
        maxLength={100}
        value={value}
        onFocus={() => setListed(true)}
        onChange={({ target }) => onChange(target.value)}
      />
      <datalist id={id}>
        {listed && withOwnFirst(own).map((name) => <option key={name} value={zoneWords(name)} label={timeIn(name)} />)}
      </datalist>
      {own !== null && value === 'UTC' && (
        <Button className="mt-2" onClick={() => onChange(zoneWords(own))}>
          Use {zoneWords(own)} (this device)
        </Button>
      )}
    </div>
  );
}

/** Null if the browser's zone is UTC, or is not on offer: a browser may report Etc/Unknown, and then refuse that name. */
function ownZone(): string | null {
  const zone = findZone(zoneWords(new Intl.DateTimeFormat().resolvedOptions().timeZone ?? ''));
  return zone === 'UTC' ? null : zone;
}

const withOwnFirst = (own: string | null): string[] => [...new Set([...(own === null ? [] : [own]), ...listZones()])];

const timeIn = (timeZone: string): string =>
  new Intl.DateTimeFormat('en-GB', { timeZone, hour: '2-digit', minute: '2-digit' }).format(new Date());

/** `known`: the zone's clock when the server rendered the page. */
function TimeThere({ zone, known }: { zone: string; known: string }) {
  const [time, setTime] = useState(known);
  useEffect(() => {
    const follow = () => setTime(timeIn(zone));
    follow();
    const timer = setInterval(follow, 5000);
    return () => clearInterval(timer);
  }, [zone]);
  return <span className="font-normal text-ink-3">{time} now</span>;
}
