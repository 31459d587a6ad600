'use client';
import { Button } from '../controls/button.tsx';
import { signOut } from './auth-client.ts';

export const SwitchAccount = ({ back }: { back: string }) => (
  <Button onClick={() => void signOut(back)}>Not you? Sign out</Button>
);
