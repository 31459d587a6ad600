export { default } from '#content/families/election/facade/index.ts';
