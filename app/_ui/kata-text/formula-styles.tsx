'use client';
/** Loads KaTeX's stylesheet, and with it the fonts, only on a page that shows a formula. */
import dynamic from 'next/dynamic';

export const FormulaStyles = dynamic(() => import('./katex-stylesheet.ts'));
