'use client';
import { Printer } from 'lucide-react';
import { Button } from './button.tsx';
import { smallIcon } from '../signs/icon.ts';

export function PrintButton() {
  return (
    <Button onClick={() => window.print()}>
      <Printer {...smallIcon} /> Print
    </Button>
  );
}
