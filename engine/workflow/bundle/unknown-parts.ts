import type * as z from 'zod'
import { Fault } from '../../../bricks/kit/fault'

type Issue = z.core.$ZodIssue

/** Signed data has a part that a later release may have added, so this version can neither confirm nor refute it. */
export class UnknownPart extends Fault {
  constructor(part: string, subject = 'the file') {
    super('upgrade_needed', `This version of Phat Bricks does not know ${part}, so it cannot check ${subject}.`, {
      remedy: `Upgrade Phat Bricks and try again. If you have the newest version, ${subject} is invalid.`,
    })
  }
}

/** Like `safeParse`, but never takes the data of a later release for malformed data. `subject` names it. @throws {UnknownPart} */
export function parseKnown<Schema extends z.ZodType>(schema: Schema, input: unknown, subject?: string) {
  const parsed = schema.safeParse(input)
  const part = findUnknownPart(parsed.error?.issues ?? [], input)
  if (part) throw new UnknownPart(part, subject)
  return parsed
}

/** Like {@link parseKnown}, but also throws the parser’s error for malformed data. */
export function requireKnown<Schema extends z.ZodType>(schema: Schema, input: unknown, subject: string): z.output<Schema> {
  const parsed = parseKnown(schema, input, subject)
  if (!parsed.success) throw parsed.error
  return parsed.data
}

/**
 * Names an unknown feature, field, option or format among a parser’s issues. Features come first, because they explain the others.
 * @example findUnknownPart(error.issues, input) // => 'the field “act.terms.timelock”'
 */
export function findUnknownPart(issues: readonly Issue[], input: unknown): string | undefined {
  const parts = issues.flatMap((issue) => partsOf(issue, input, []))
  return parts.find((part) => part.startsWith('the feature')) ?? parts[0]
}

/** Quotes an untrusted name. */
const quote = (name: unknown): string =>
  `“${String(name)
    .slice(0, 120)
    .replace(/[^ -~]/g, '?')}”`

function partsOf(issue: Issue, input: unknown, parent: PropertyKey[]): string[] {
  const path = [...parent, ...issue.path]
  const valueAt = (...keys: PropertyKey[]) =>
    [...path, ...keys].reduce<unknown>((at, key) => (at instanceof Object ? Reflect.get(at, key) : undefined), input)
  if (issue.code === 'unrecognized_keys') {
    const feature = issue.keys.includes('features') && valueAt('features', 0)
    return [typeof feature === 'string' ? `the feature ${quote(feature)}` : `the field ${quote([...path, issue.keys[0]].join('.'))}`]
  }
  const value = valueAt()
  if (issue.code === 'invalid_union' && value instanceof Object) {
    // A union hides its options’ issues. The option that was meant has the fewest other defects.
    const options = issue.errors.map((issues) => issues.map((inner) => partsOf(inner, input, path)))
    const defectsOf = (option: string[][]) => option.filter((parts) => parts.length === 0).length
    return options.sort((a, b) => defectsOf(a) - defectsOf(b) || a.length - b.length)[0]?.flat() ?? []
  }
  const isOption = typeof value === 'string' || (typeof value === 'number' && path.at(-1) === 'version')
  if (!isOption || (issue.code !== 'invalid_value' && issue.code !== 'invalid_union')) return []
  if (path.at(-2) === 'features') return [`the feature ${quote(value)}`]
  // A file of another kind, such as a workflow, has a format too. Only the verifier reads a union of formats.
  const kindOf = (format: unknown) => /^phat\.\w+(?=\/\d+$)/.exec(String(format))?.[0]
  const kinds = issue.code === 'invalid_value' ? issue.values.map(kindOf) : ['phat.evidence', 'phat.bundle', 'phat.offence']
  const isOtherKind = path.join() === 'format' && !kinds.includes(kindOf(value))
  return isOtherKind ? [] : [`${quote(value)} as ${quote(path.join('.'))}`]
}
