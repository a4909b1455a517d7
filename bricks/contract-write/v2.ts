import { defineBrick } from '../kit'
import { version2Config } from './config'
import { shared } from './definition'

/** Has no CRE mode. Version 3 makes the same call for all of its settings, so no graph is asked to upgrade. */
export default defineBrick({
  ...shared,
  version: 2,
  replaced: { differs: () => undefined },
  config: version2Config,
  settingConditions: { signature: { mode: ['function'] }, report: { mode: ['onReport'] } },
})
