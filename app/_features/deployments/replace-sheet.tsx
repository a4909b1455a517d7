'use client'
import { useState } from 'react'
import { DeploySheet } from '@/app/_editor/deploy/deploy-sheet'
import type { SheetFocus } from '@/app/_editor/deploy/sheet-props'
import type { Deployment } from '@/app/_schemas'
import { graphSchema } from '@/engine/core'

interface Props {
  deployment: Deployment
  /** The terms to change. Without it, an operator is replaced. */
  focus?: SheetFocus
  onOpenChange: (open: boolean) => void
}

/** The deploy sheet for the graph that a deployment runs, so that undeployed edits of its workflow are not signed along with new terms. */
export function ReplaceSheet({ deployment, focus, onOpenChange }: Props) {
  // The graph is captured once: polling yields a new graph object each time, which the sheet would compile again.
  const [running] = useState(() => {
    const revision = deployment.versions.find(({ n }) => n === deployment.version)?.revision ?? null
    return { graph: { ...graphSchema.parse(deployment.graph), name: deployment.name }, ...(revision === null ? {} : { revision }) }
  })
  const purpose = focus ? { focus, upgrades: deployment.id } : { replacesOperatorIn: deployment.id }
  return <DeploySheet open onOpenChange={onOpenChange} {...running} {...purpose} lastDryRun={{ state: 'none' }} />
}
