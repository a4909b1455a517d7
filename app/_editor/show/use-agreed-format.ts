'use client'
import type { PortRef } from '@/engine/core'
import { agreedValue } from '../dry-run/view'
import { useEditor } from '../state/context'
import type { CompletedDryRun } from '../state/dry-run'
import { useSs58Prefix } from './use-chains'

/** Returns what is needed to format an agreed value, by default the first: its port’s name and type, and the SS58 prefix for an account. */
export function useAgreedFormat(
  shown?: CompletedDryRun,
  output?: PortRef,
): {
  name: string | undefined
  type: string | undefined
  prefix: number | undefined
} {
  const run = useEditor((state) => shown ?? state.dry.run)
  const { views, result, ready } = useEditor((state) => state.compiled)
  const prefix = useSs58Prefix()
  const agreed = output ?? (run.state === 'done' ? agreedValue(run.result) : undefined)
  // Workers have observed values before an agreement, and also if there is none.
  const node = agreed?.node ?? ready?.compiled.plan.steps.find(({ part }) => part === 'frontier')?.id ?? ''
  const name = agreed?.port ?? 'value'
  const ranType = run.state === 'done' ? run.compiled.types[`${node}.${name}`] : undefined
  return { name, type: ranType ?? (views[node] ?? result.nodes[node])?.outputs?.[name], prefix }
}
