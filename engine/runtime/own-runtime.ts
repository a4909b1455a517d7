import { TZDATA_VERSION } from '../../bricks/kit/standards/time-zones/version'
import packageJson from '../../package.json' with { type: 'json' }
import type { Runtime } from '../protocol/record/runtimes'

/** The runtime of this process. */
export const OWN_RUNTIME: Runtime = { program: packageJson.version, runtime: { node: process.versions.node, tzdata: TZDATA_VERSION } }
