import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { Fault } from '../../../bricks/kit'
import type { Sdk } from './sdk'

const MIN_MINOR_VERSION = 28
const PACKAGES = ['@temporalio/worker', '@temporalio/client']

/** Returns the `packaging/temporal/package.json` of the clone that contains `folder`, if any. */
function findPinnedPackage(folder: string): string | undefined {
  const file = path.join(folder, 'packaging/temporal/package.json')
  if (existsSync(file)) return file
  return path.dirname(folder) === folder ? undefined : findPinnedPackage(path.dirname(folder))
}

function resolves(load: NodeJS.Require, name: string): boolean {
  try {
    load.resolve(name)
    return true
  } catch {
    return false
  }
}

/**
 * Loads Temporal’s SDK for the program `from`: from `packaging/temporal` in a clone, and otherwise from where Node.js finds packages, which
 * includes those installed beside this one, locally or globally.
 * @throws {Fault} `temporal_sdk_missing`.
 */
export function loadSdk(from: string = import.meta.filename): Sdk {
  const pinned = findPinnedPackage(path.dirname(from))
  const remedy = pinned
    ? `Install it with “npm ci --prefix ${path.dirname(pinned)}”, or unset TEMPORAL_ADDRESS.`
    : `Run “npm install ${PACKAGES.join(' ')}” where phat-bricks is installed, with --global if that is global. Or unset TEMPORAL_ADDRESS.`
  const fault = (problem: string, cause?: unknown) =>
    new Fault('temporal_sdk_missing', `TEMPORAL_ADDRESS is set, but Temporal’s SDK ${problem}.`, { remedy, cause })

  // Not named `require`, which bundlers and import checks would take for a dependency.
  const load = [...(pinned ? [pinned] : []), from]
    .map((file) => createRequire(file))
    .find((candidate) => PACKAGES.every((name) => resolves(candidate, name)))
  if (!load) throw fault('is not installed')
  const versions = PACKAGES.map((name) => String(load(`${name}/package.json`).version))
  const [major, minor = 0] = versions[0]?.split('.').map(Number) ?? []
  if (new Set(versions).size > 1) throw fault(`has different versions of ${PACKAGES.join(' and ')}: ${versions.join(' and ')}`)
  if (major !== 1 || minor < MIN_MINOR_VERSION)
    throw fault(`has version ${versions[0]}, and 1.${MIN_MINOR_VERSION} or a later 1.x is needed`)
  try {
    const activity = createRequire(load.resolve('@temporalio/worker'))('@temporalio/activity')
    return { worker: load('@temporalio/worker'), client: load('@temporalio/client'), activity }
  } catch (cause) {
    throw fault(`cannot be loaded: ${Fault.from(cause).message.split('\n')[0]}`, cause)
  }
}
