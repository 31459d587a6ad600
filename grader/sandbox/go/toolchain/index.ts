/** What commands and workers need of Go's toolchain. */
export { buildToolchain } from './build-toolchain.ts';
export { findToolchain, goKatasOf, isToolchainBuilt } from './find-toolchain.ts';
export { goRelease, goVersion, UnfitGo } from './hooks.ts';
export { layOutModule } from './module.ts';
