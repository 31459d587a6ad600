'use client';
import { createContext } from 'react';
import type { CopiedTexts } from './copied-texts.ts';

/** Set inside the workbench of a sitting or a trial, to the texts that were copied there. */
export const InExam = createContext<CopiedTexts | null>(null);
