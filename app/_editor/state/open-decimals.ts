import { fromValidSettings } from '@/app/_graph/valid-settings'
import type { Brick } from '@/bricks/kit'
import type { ScalableInteger } from '@/bricks/kit/definition/editor'
import { type Catalogue, type Diagnostic, findBrick, type Graph, type GraphNode, type NodeView, typeOf, valueAt } from '@/engine/core'
import { problemTexts } from '../texts/problems'

/** Lists the integers that a brick can write with decimals, given the types that are wired to it. */
export function scalableIntegers(brick: Brick, node: GraphNode, view: NodeView | undefined): ScalableInteger[] {
  const wiredTypes = Object.entries(view?.inputs ?? {}).flatMap(([port, { wired }]) => (wired ? [[port, typeOf(wired)] as const] : []))
  const hints = brick.editor?.decimals
  return (hints && fromValidSettings(brick, node.config, (config) => hints.integers(config, Object.fromEntries(wiredTypes)))) ?? []
}

/**
 * Asks for the decimals of each integer whose wire may carry a fraction, because a run fails on one. The compiler asks only where it knows
 * that the number is an amount, and those inputs are left out.
 */
export function findOpenDecimals(
  { nodes, wires }: Graph,
  catalogue: Catalogue,
  views: Readonly<Record<string, NodeView>>,
  diagnostics: readonly Diagnostic[],
): Diagnostic[] {
  return nodes.flatMap((node) => {
    const brick = findBrick(catalogue, node.brick, node.version)
    const setting = brick?.editor?.decimals?.setting
    if (!brick || setting === undefined || node.disabled) return []
    const isWired = (port: string) => wires.some(({ to }) => to.node === node.id && to.port === port)
    const isAsked = (port: string) => diagnostics.some((one) => one.code === 'decimals_unset' && one.node === node.id && one.port === port)
    return scalableIntegers(brick, node, views[node.id])
      .filter(({ path, mayHaveFraction }) => mayHaveFraction && valueAt(node.config, [setting, path]) === undefined)
      .filter(({ port }) => isWired(port) && !isAsked(port))
      .map(
        ({ path, port }): Diagnostic => ({
          severity: 'warning',
          code: 'decimals_unset',
          node: node.id,
          path: `${setting}.${path}`,
          port,
          message: problemTexts.enterDecimals(path),
        }),
      )
  })
}
