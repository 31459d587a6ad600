/** The katas, also for an instructor, whom the site's root sends to their cohort. */
import type { Metadata } from 'next';
import { Home } from '../_home/home.tsx';

export const metadata: Metadata = { title: 'Katas' };

export default function KatasPage() {
  return <Home />;
}
