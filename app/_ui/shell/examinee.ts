'use client';
import { createContext, useContext } from 'react';

/** The name of the learner who sits an exam in this browser, or null. Other pages are closed then, so links to them go. */
export const Examinee = createContext<string | null>(null);

export const useInExam = (): boolean => useContext(Examinee) !== null;
