import { canonicalJson, Fault, type PortValues, plainValue, refuseValue, type WireType } from '../../../bricks/kit'
import { MAX_VOTE_DIGITS } from '../../../bricks/kit/agree'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import {
  MAX_PAY_LIST_VOTE_BYTES,
  PAY_LIST_SIZE_REMEDY,
  UNREAD_FIELDS_REMEDY,
  withoutUnreadFields,
} from '../../workflow/compile/pay-list/agreed-rows'
import { cachePerPlan } from '../evaluate/per-plan'

/**
 * The max size of one worker’s values at one agree brick, in bytes of canonical JSON. Every member receives the values of all the others.
 */
export const MAX_VOTE_BYTES = 65_536

/** Returns the limit that applies to a plan’s votes. A thousand rows with only an id, an address and an amount exceed the usual one. */
export const maxVoteBytesOf = cachePerPlan((steps, catalogue) =>
  steps.some(({ brick, version, config }) => findBrick(catalogue, brick, version)?.data?.payList?.(config))
    ? MAX_PAY_LIST_VOTE_BYTES
    : MAX_VOTE_BYTES,
)

/** The max nesting depth of a vote: that of a reply, plus a few levels around it. */
const MAX_VOTE_DEPTH = 256

const SIZE_REMEDY = 'Select what is needed with a JSON select, or agree on a Hash of it.'

/** Returns a fault if the values at one agree brick are too large for an observation set. */
export function checkVoteSize(values: PortValues, maxBytes: number, remedy = SIZE_REMEDY): Fault | undefined {
  const text = canonicalJson(values)
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  if (3 * text.length <= maxBytes) return undefined
  const bytes = new TextEncoder().encode(text).length
  if (bytes <= maxBytes) return undefined
  return new Fault('vote_too_large', `The values to agree on have ${bytes} bytes; at most ${maxBytes} are carried.`, { remedy })
}

/**
 * Returns a worker’s vote at an agree brick, or the fault if it is too large. A pay list that is too large loses the fields that nothing
 * reads. One that fits stays whole, so that its run shows the rows as they were listed.
 */
export function fitVote(values: PortValues, step: BundleStep, { plan, types }: BundleContent, catalogue: Catalogue): PortValues | Fault {
  const maxBytes = maxVoteBytesOf(plan.steps, catalogue)
  if (maxBytes === MAX_VOTE_BYTES) return checkVoteSize(values, maxBytes) ?? values
  const fault = checkVoteSize(values, maxBytes, `${PAY_LIST_SIZE_REMEDY} ${UNREAD_FIELDS_REMEDY}`)
  if (!fault) return values
  const source = step.inputs.value
  // A record must have every field of its type.
  const isUntyped = source !== undefined && /^(?:json|list<json>)$/.test(types[`${source.node}.${source.port}`] ?? 'json')
  const value = isUntyped && withoutUnreadFields(values.value, step.id, plan.steps, catalogue)
  return value ? (checkVoteSize({ value }, maxBytes, PAY_LIST_SIZE_REMEDY) ?? { value }) : fault
}

/** Explains why a member’s value is invalid for a port’s type, or returns undefined if it is valid. It terminates on any hostile input. */
export function explainInvalidVote(type: WireType, value: unknown): string | undefined {
  if (isDeeper(value, MAX_VOTE_DEPTH)) return `it is nested more than ${MAX_VOTE_DEPTH} levels deep`
  if (!Object.is(plainValue(value), value)) return 'it is not in the plain form that workers sign'
  return refuseValue(type, value) ?? (hasLongNumber(type, value) ? `a number has more than ${MAX_VOTE_DIGITS} digits` : undefined)
}

function isDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false
  return levels === 0 || Object.values(value).some((part) => isDeeper(part, levels - 1))
}

/** Checks the length of every number that the type describes. The value must already be valid for the type. */
function hasLongNumber(type: WireType, value: unknown): boolean {
  switch (type.kind) {
    case 'decimal':
      return isLong(value)
    case 'price':
      return isLong(fieldOf(value, 'amount'))
    case 'list':
      return Array.isArray(value) && value.some((item) => hasLongNumber(type.of, item))
    case 'record':
      return Object.entries(type.fields).some(([name, field]) => hasLongNumber(field, fieldOf(value, name)))
    case 'optional':
      return value !== undefined && value !== null && hasLongNumber(type.of, value)
    default:
      return false
  }
}

const isLong = (amount: unknown): boolean => typeof amount === 'string' && amount.replace(/[-.]/g, '').length > MAX_VOTE_DIGITS

function fieldOf(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Object.getOwnPropertyDescriptor(value, name)?.value : undefined
}
