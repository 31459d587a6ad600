/**
 * The entry of the editor's bundle, which holds Monaco and everything of ours that imports it. ops/build/editor-bundle.ts
 * builds it, and pages get it from load-editor.ts. They may import only types from these modules.
 */
import { addLanguage } from './monaco/language-support.ts';
import { typescriptSupport } from './typescript/typescript.ts';

addLanguage('typescript', typescriptSupport);
addLanguage('javascript', typescriptSupport);

export { addLanguage };
export { mountEditor } from './mount/mount-editor.ts';
export { mountDiff } from './mount/mount-diff.ts';
export { mountSource } from './mount/mount-source.ts';
