import type * as z from 'zod'
import { type Bundle, bundleSchema } from '../../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../../workflow/compile/catalogue'
import { Difference } from './replay'

/** A file has a part that a later release may have added, so this version can neither confirm nor refute it. */
export class UnknownPart extends Difference {
  constructor(part: string) {
    super(
      `This version of Phat Bricks does not know ${part}, so it cannot check the file. Upgrade Phat Bricks and verify again. If you have the newest version, the file is invalid.`,
    )
  }
}

/** Returns the error for the first unknown field, option or format among a parser’s issues. `owner` names what was parsed. */
export function findUnknownPart(issues: readonly z.core.$ZodIssue[], input: unknown, owner = ''): UnknownPart | undefined {
  for (const issue of issues) {
    if (issue.code === 'unrecognized_keys') return new UnknownPart(`the field “${[...issue.path, issue.keys[0]].join('.')}”${owner}`)
    const value = issue.path.reduce<unknown>((at, key) => (at instanceof Object ? Reflect.get(at, key) : undefined), input)
    if ((issue.code !== 'invalid_value' && issue.code !== 'invalid_union') || typeof value !== 'string') continue
    // A file of another kind, such as a workflow, has a format too.
    if (issue.path.at(-1) !== 'format' || issue.path.length > 1 || /^phat\.(?:evidence|bundle|offence)\/\d+$/.test(value))
      return new UnknownPart(`“${value.slice(0, 60)}” as “${issue.path.join('.')}”${owner}`)
  }
  return undefined
}

/** Refuses the text of a bundle that has an unknown field. Other defects are left to the bundle’s reader. @throws {UnknownPart} */
export function assertKnownFields(text: string): void {
  let content: unknown
  try {
    content = JSON.parse(text)
  } catch {
    return
  }
  const unknown = findUnknownPart(bundleSchema.safeParse(content).error?.issues ?? [], content, ' of the bundle')
  if (unknown) throw unknown
}

/** Refuses a bundle with a brick version or a setting that the catalogue lacks, whose replay would blame honest workers. @throws {UnknownPart} */
export function assertKnownBricks({ content }: Bundle, catalogue: Catalogue): void {
  for (const { brick: id, version, config } of content.plan.steps) {
    const brick = findBrick(catalogue, id, version)
    const name = `version ${version} of the brick “${id}”`
    if (!brick) throw new UnknownPart(name)
    const unknown = findUnknownPart(brick.config.strict().safeParse(config).error?.issues ?? [], config, ` in ${name}`)
    if (unknown) throw unknown
  }
}
