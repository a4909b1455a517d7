import { bricks } from '@/bricks'
import { catalogueOf } from '@/engine/core'

/** Every built-in brick with its full definition. The editor’s own catalogue has placeholders for the bricks that the workflow does not use. */
export const builtIns = catalogueOf(bricks)
