import type { Diagnostic, Fix } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

/** A list that may lack failed branches. `fix` requires all of them at the first brick that can check the length. */
interface PartialList {
  source: ResolvedNode
  count: number
  fix?: Fix | undefined
  /** Set once a brick may have changed the length, as a filter does. */
  isProcessed?: boolean
}

/** Warns if a list that leaves out failed branches is summed without a minimum length. Nodes must be in run order. Code: `partial_total`. */
export function checkPartialTotals(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const lists = new Map<string, PartialList>()
  return nodes.flatMap((item): Diagnostic[] => {
    const { node, brick, config, from, outputs } = item
    if (!config) return []
    const count = brick.data?.fullListLength?.(config)
    let list = count ? { source: item, count } : from.value && lists.get(`${from.value.node}.${from.value.port}`)
    const use = brick.data?.listUse?.(config)
    if (!list || use?.minimum?.isSet) return []
    if (use && !('isProcessed' in list)) {
      const title = `Require all ${list.count} branches`
      const fix: Fix | undefined = use.minimum && { kind: 'set-config', title, node: node.id, path: use.minimum.path, value: list.count }
      list = { ...list, fix, isProcessed: true }
    }
    for (const [port, type] of Object.entries(outputs)) if (/^(?:list<|json)/.test(type)) lists.set(`${node.id}.${port}`, list)
    return use?.isTotal ? [partialTotal(node.id, list)] : []
  })
}

const partialTotal = (node: string, { source, count, fix }: PartialList): Diagnostic => ({
  severity: 'warning',
  code: 'partial_total',
  node,
  message: `${source.brick.title} leaves a failed branch out of its list, so this sum can silently cover fewer than ${count} values. ${fix ? 'Set' : 'Upgrade the List brick, and set'} “Minimum items”.`,
  ...(fix ? { fix } : {}),
})
