import { TZDATA_VERSION } from '../../bricks/kit/standards/time-zones/version'
import { OWN_RELEASE } from '../protocol/observe/release-mark'
import type { Runtime } from '../protocol/record/runtimes'

/** The runtime of this process. */
export const OWN_RUNTIME: Runtime = { program: OWN_RELEASE, runtime: { node: process.versions.node, tzdata: TZDATA_VERSION } }
