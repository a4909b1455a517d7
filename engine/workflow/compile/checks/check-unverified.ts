import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'
import { findUnverifiedMisuses } from '../unverified'

/** Refuses an unverified value at a feed, an amount or a recipient. Nodes with errors only pass it on. Code: `unverified_value`. */
export const checkUnverified = (nodes: readonly ResolvedNode[], invalidIds: ReadonlySet<string>): Diagnostic[] =>
  findUnverifiedMisuses(
    nodes.map(({ node: { id }, brick, config, from }) => ({ id, brick, from, config: invalidIds.has(id) ? undefined : config })),
  ).map((misuse) => ({ severity: 'error', code: 'unverified_value', ...misuse }))
