/**
 * Compares two versions for an approver. The deploy sheet and `phat deploy` summarise an author’s own edit, but a proposal may be written to hide something. This
 * comparison therefore walks every field of the terms and the bundle, including those that it does not know, and shortens no value.
 */

import { canonicalJson, Fault } from '../../../../bricks/kit'
import type { Bundle } from '../../../workflow/bundle/bundle'
import type { TermsAct } from '../act'
import { addressOf } from '../owner-key'
import { lastingTermsOf } from '../terms'

/** A version as it was signed. */
export interface SignedVersion {
  act: TermsAct
  bundle: Bundle
}

/** One value that differs. `before` is absent for something added, and `after` for something removed. */
export interface Difference {
  path: string[]
  before?: unknown
  after?: unknown
}

/** Returns everything in which two versions differ. @throws {Fault} `bundle_altered`. */
export function compareVersions(running: SignedVersion, next: SignedVersion): Difference[] {
  // A term that applies once is a change even if the running version has the same value.
  const terms = lastingTermsOf(running.act.terms)
  return compare([], outline({ ...running, act: { ...running.act, terms } }), outline(next))
}

/** Keys lists by what identifies their entries, so that one new entry is one difference. Terms keep those lists in ascending order. */
function outline({ act, bundle }: SignedVersion) {
  const { committee, approvers, ...terms } = act.terms
  const { plan, ...content } = bundle.content
  const order = plan.steps.map(({ id }) => id)
  if (new Set(order).size < order.length)
    throw new Fault('bundle_altered', 'The bundle has two bricks with the same id.', {
      remedy: 'Do not approve it. Tell the other approvers.',
    })
  return {
    name: act.text?.name,
    owner: addressOf(act.owner),
    approvalsNeeded: approvers?.threshold,
    approvers: Object.fromEntries(approvers?.keys.map((key) => [addressOf(key), 'may approve']) ?? []),
    ...('operators' in committee
      ? { operators: Object.fromEntries(committee.operators.map(({ address, name }) => [address, name])) }
      : { committee }),
    terms,
    bricks: Object.fromEntries(plan.steps.map(({ id, ...step }) => [id, step])),
    bundle: { order, ...content },
  }
}

const fieldsOf = (value: unknown): Map<string, unknown> | undefined =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? new Map(Object.entries(value)) : undefined

function compare(path: string[], before: unknown, after: unknown): Difference[] {
  const [old, next] = [fieldsOf(before), fieldsOf(after)]
  // An added object is listed by its fields, so that a new brick’s script is shown as lines.
  if (next && (old || (before === undefined && next.size > 0)))
    return [...new Set([...(old?.keys() ?? []), ...next.keys()])].flatMap((key) => compare([...path, key], old?.get(key), next.get(key)))
  if (before === undefined) return after === undefined ? [] : [{ path, after }]
  if (after === undefined) return [{ path, before }]
  return canonicalJson(before) === canonicalJson(after) ? [] : [{ path, before, after }]
}

/** Escapes what a terminal or a browser would obey or not show. A zero-width character could otherwise make two values look the same. */
export const visible = (text: string): string =>
  text.replace(/(?![ \t])[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/gu, (char) => `\\u{${char.codePointAt(0)?.toString(16)}}`)
