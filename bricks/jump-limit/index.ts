import { configSchema } from './config'
import { defineJumpLimit } from './definition'
import v1 from './v1'

export default { ...defineJumpLimit(2, configSchema), earlier: [v1] }
