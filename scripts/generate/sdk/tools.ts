// What the generator of `bricks` needs from the product. It is bundled with the catalogue, so that both use the same copy of zod.
import * as z from 'zod'
import type { Brick } from '../../../bricks/kit'

export { defaultConfig, inputPorts, outputTypes, parseType } from '../../../bricks/kit'
export { typesByHand } from '../../../engine/compile/typed-inputs'
export { brickName } from '../../../engine/sdk/brick-name'

/** The JSON Schema of a brick’s settings, as a graph holds them. */
export const settingsSchema = (brick: Brick): z.core.JSONSchema.JSONSchema =>
  z.toJSONSchema(brick.config, { io: 'input', unrepresentable: 'any' })
