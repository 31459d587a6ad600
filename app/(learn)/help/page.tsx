import type { Metadata } from 'next';
import { HelpPage } from './_help/help-page.tsx';

export const metadata: Metadata = { title: 'Help' };

export default function LearningGuidePage() {
  return <HelpPage name="learning" />;
}
