/** The released address of the list of levels, which is part of Learn. */
export { default, metadata } from '../learn/page.tsx';
