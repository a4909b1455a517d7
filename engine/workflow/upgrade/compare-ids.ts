import { canonicalJson } from '../../../bricks/kit'
import type { BundleContent } from '../bundle/bundle'
import { accountOf } from '../compile/accounts'
import type { Catalogue } from '../compile/catalogue'
import { forwardedInputs, idInputsOf, wiredBrickAt } from '../compile/copied-ids'
import type { PortRef } from '../graph/graph'
import { compareOutputs, hasSameSettings } from './compare-inputs'

type Content = Pick<BundleContent, 'plan' | 'types'>

/** A write, with the version that has it. */
interface VersionWrite {
  content: Content
  node: string
}

/**
 * Whether two writes give the same item the same id. Filters do not count as long as the bricks after them only copy values. Before any other
 * brick, they do: a Script may number the rows that it gets.
 */
export function hasSameIds(old: VersionWrite, next: VersionWrite, catalogue: Catalogue): boolean {
  const isSameOutput = compareOutputs(old.content, next.content)

  /** Follows a wire back past the bricks that leave each row as it is. */
  function originOf(content: Content, ref: PortRef | undefined) {
    const wired = ref && wiredBrickAt(content, catalogue, ref.node)
    if (!ref || !wired) return undefined
    const roles = wired.brick.kind === 'transform' ? wired.brick.data?.settingRoles?.(wired.config) : undefined
    const inputs = Object.entries(wired.from).flatMap(([name, input]) => (name === 'run' ? [] : input))
    const [only, ...others] = roles && !roles.content ? inputs : forwardedInputs(wired, ref.port)
    if (only && others.length === 0) return originOf(content, only)
    return { ...wired, ref, settings: roles?.content, hasAlternatives: others.length > 0 }
  }

  function hasSameRows(was: PortRef | undefined, is: PortRef | undefined): boolean {
    // A payday’s id has no wire.
    if (!was && !is) return true
    if (isSameOutput(was, is)) return true
    const [from, to] = [originOf(old.content, was), originOf(next.content, is)]
    if (!from || !to) return false
    const isSameBrick = from.brick.id === to.brick.id && from.ref.port === to.ref.port
    const copiesAlike = from.settings && to.settings && hasSameSettings({ config: from.settings }, { config: to.settings })
    if (!isSameBrick || !(copiesAlike || to.hasAlternatives)) return isSameOutput(from.ref, to.ref)
    return Object.keys({ ...from.from, ...to.from }).every((port) => port === 'run' || hasSameRows(from.from[port], to.from[port]))
  }

  const [was, is] = [old, next].map(({ content, node }) => accountOf(content, catalogue, node)?.ids)
  if (!was || !is || canonicalJson(was) !== canonicalJson(is)) return false
  const [oldWires, newWires] = [old, next].map(({ content, node }) => wiredBrickAt(content, catalogue, node)?.from)
  return idInputsOf(is).every((input) => hasSameRows(oldWires?.[input], newWires?.[input]))
}
