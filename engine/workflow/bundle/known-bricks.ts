import type * as z from 'zod'
import type { Brick } from '../../../bricks/kit'
import { type Catalogue, findBrick } from '../compile/catalogue'
import type { Bundle } from './bundle'
import { findUnknownPart, UnknownPart } from './unknown-parts'

/** A node checks the bundle of every task, and zod compiles each new schema on its first use. */
const strictSchemas = new WeakMap<Brick, z.ZodType>()

function strictConfigOf(brick: Brick): z.ZodType {
  const schema = strictSchemas.get(brick) ?? brick.config.strict()
  strictSchemas.set(brick, schema)
  return schema
}

/**
 * Refuses a bundle with a brick version or a setting that the catalogue lacks. A node would ignore a setting that the owner signed for, and
 * a replay would blame honest workers. @throws {UnknownPart}
 */
export function assertKnownBricks({ content }: Bundle, catalogue: Catalogue, subject?: string): void {
  for (const { brick: id, version, config } of content.plan.steps) {
    const brick = findBrick(catalogue, id, version)
    const name = `version ${version} of the brick “${id}”`
    if (!brick) throw new UnknownPart(name, subject)
    // The settings of an earlier version are checked by its migration.
    if (version < brick.version) continue
    const part = findUnknownPart(strictConfigOf(brick).safeParse(config).error?.issues ?? [], config)
    if (part) throw new UnknownPart(`${part} in ${name}`, subject)
  }
}
