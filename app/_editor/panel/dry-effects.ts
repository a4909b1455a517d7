import type { ResultPart } from '@/app/_format/results/describe-result'
import { outputsOf } from '@/app/_format/results/step-outputs'
import { type Catalogue, type DryRunResult, findBrick, type GraphNode } from '@/engine/core'

/** What a step’s write or message would do. */
export type StepResultPart = ResultPart & { node: string }

/** Returns the messages, uploads and answers that a dry run would send. `blocked` has the steps that wait for a write that would revert. */
export const dryEffectsOf = (
  { ok, steps }: Pick<DryRunResult, 'ok' | 'steps'>,
  nodes: readonly GraphNode[],
  catalogue: Catalogue,
  blocked: readonly string[] = [],
): StepResultPart[] =>
  nodes
    .filter(({ id }) => ok && steps[id]?.state === 'ok' && !blocked.includes(id))
    .filter(({ brick, version }) => !findBrick(catalogue, brick, version)?.settle)
    .flatMap((node) => outputsOf(node, catalogue).map((output): StepResultPart => ({ ...output, node: node.id, state: 'would' })))
