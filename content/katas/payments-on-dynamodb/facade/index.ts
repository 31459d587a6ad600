export { default } from '#content/families/payments/facade/index.ts';
