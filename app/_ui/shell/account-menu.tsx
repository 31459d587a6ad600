'use client';
/** The signed-in user's name and account actions. */
import { Activity, CircleHelp, FileText, GraduationCap, LogOut, ScrollText, Settings, Users } from 'lucide-react';
import { panelItem } from '../controls/disclosure.tsx';
import { Link } from '../controls/link.tsx';
import { icon } from '../signs/icon.ts';
import { signOut } from './auth-client.ts';
import { AvatarMenu } from './avatar-menu.tsx';

export interface Person {
  name: string;
  email: string;
  operator: boolean;
}

export function AccountMenu({ person }: { person: Person }) {
  return (
    <AvatarMenu name={person.name}>
      <p className="mb-1 border-b border-line px-2 pb-2">
        <bdi className="block truncate font-medium">{person.name}</bdi>
        <bdi className="block truncate text-12 text-ink-3">{person.email}</bdi>
      </p>
      <Link href="/settings" className={panelItem}>
        <Settings {...icon} /> Settings
      </Link>
      {person.operator && (
        <>
          <Link href="/installation" className={panelItem}>
            <Activity {...icon} /> Installation
          </Link>
          <Link href="/people" className={panelItem}>
            <Users {...icon} /> People
          </Link>
          <Link href="/cohorts" className={panelItem}>
            <GraduationCap {...icon} /> Cohorts
          </Link>
          <Link href="/publications" className={panelItem}>
            <FileText {...icon} /> Publications
          </Link>
          <Link href="/changes" className={panelItem}>
            <ScrollText {...icon} /> Changes
          </Link>
        </>
      )}
      <Link href="/help" className={panelItem}>
        <CircleHelp {...icon} /> Help
      </Link>
      <button type="button" className={panelItem} onClick={() => void signOut()}>
        <LogOut {...icon} /> Sign out
      </button>
    </AvatarMenu>
  );
}
