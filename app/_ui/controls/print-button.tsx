'use client';
import { Printer } from 'lucide-react';
import { smallIcon } from '../signs/icon.ts';
import { Button } from './button.tsx';

export function PrintButton() {
  return (
    <Button onClick={() => window.print()}>
      <Printer {...smallIcon} /> Print
    </Button>
  );
}
