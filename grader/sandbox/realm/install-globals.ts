/** What every realm gets in place of the platform's own globals. */
import type { Instead } from '../absent-globals.ts';
import { type Allocation, installAllocation } from './allocation.ts';
import { installConsole, type Output } from './console.ts';
import { type Errors, installErrors } from './errors.ts';
import { installPlatform, type Platform } from './platform.ts';
import { installVirtualWorld, type VirtualWorld } from './virtual-world.ts';
import { installWebGlobals } from './web-globals.ts';

export interface InstalledGlobals {
  allocation: Allocation;
  output: Output;
  errors: Errors;
  platform: Platform;
  world: VirtualWorld;
}

/** Installs the globals. Must run before the realm is frozen. `instead`: what the kata offers for absent ones. */
export function installGlobals(instead: Instead = {}): InstalledGlobals {
  const allocation = installAllocation();
  const output = installConsole();
  const errors = installErrors();
  const platform = installPlatform(errors, instead);
  const world = installVirtualWorld(platform.askedForTime);
  installWebGlobals();
  return { allocation, output, errors, platform, world };
}
