import type { ListSize } from '@/app/_schemas'
import { type BundleContent, findBrick } from '@/engine/core'
import { MAX_LIST_REPORTS } from '@/engine/server'
import { catalogue } from '../catalogue'

/** Returns the transactions of a run that pays a step’s whole confirmed list. A list of unknown length is assumed to need one. */
export function sizeOfList({ plan }: BundleContent, node: string): ListSize | undefined {
  const step = plan.steps.find(({ id }) => id === node)
  const list = step && findBrick(catalogue, step.brick, step.version)?.data?.payList?.(step.config)
  if (!list) return undefined
  const payments = list.confirmed?.payments ?? null
  const writes = Math.min(Math.ceil((payments ?? 1) / list.rowsPerReport), MAX_LIST_REPORTS)
  return { node, payments, itemsPerWrite: list.rowsPerReport, writes }
}
