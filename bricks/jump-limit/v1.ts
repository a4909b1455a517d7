import { v1ConfigSchema } from './config'
import { defineJumpLimit } from './definition'

/** Version 1 has no expected range. Its settings give the same results in version 2. */
export default { ...defineJumpLimit(1, v1ConfigSchema), replaced: { differs: () => undefined } }
