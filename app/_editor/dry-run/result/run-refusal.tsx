'use client'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { expandGraph, nameBricks, withBrickNames } from '@/engine/core'
import { FixButtons } from '../../inspector/fix-buttons'
import { useEditor } from '../../state/context'
import type { CompletedDryRun } from '../../state/dry-run'
import { dryRunPanelTexts as texts } from '../../texts/dry-run-panels'

/** Says why a dry run was refused, and what to do. */
export function RunRefusal({ run: { result, graph }, offersFixes }: { run: CompletedDryRun; offersFixes: boolean }) {
  const catalogue = useEditor((state) => state.catalogue)
  const names = nameBricks(expandGraph(graph).graph.nodes, catalogue)
  const { message = '', remedy, code, fixes = [] } = result.reason ?? {}
  return (
    <ErrorState
      isBare
      title={result.report ? texts.errorAnswer : texts.refused}
      what={withBrickNames(message, names)}
      remedy={remedy}
      code={code}
      action={offersFixes && fixes.length > 0 ? <FixButtons fixes={fixes} /> : undefined}
    />
  )
}
