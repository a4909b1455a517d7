'use client'
import { useState } from 'react'
import { DeploySheet } from '@/app/_editor/deploy/deploy-sheet'
import type { Deployment } from '@/app/_schemas'
import { catalogue } from '@/engine/analysis/consequences'
import { graphSchema, upgradeGraph } from '@/engine/core'

/** The deploy sheet for the graph that a deployment runs, with its bricks upgraded. It needs no workflow, and signs none of its edits. */
export function UpgradeBricksSheet({ deployment, onOpenChange }: { deployment: Deployment; onOpenChange: (open: boolean) => void }) {
  // The graph is captured once: polling yields a new graph object each time, which the sheet would compile again.
  const [graph] = useState(() => upgradeGraph({ ...graphSchema.parse(deployment.graph), name: deployment.name }, catalogue))
  return <DeploySheet open onOpenChange={onOpenChange} graph={graph} upgrades={deployment.id} lastDryRun={{ state: 'none' }} />
}
