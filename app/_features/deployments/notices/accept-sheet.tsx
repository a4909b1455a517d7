'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { DeploySheet } from '@/app/_editor/deploy/deploy-sheet'
import type { Deployment, HeldValue } from '@/app/_schemas'
import { toast } from '@/app/_ui/overlays/toast'
import { expandGraph, graphSchema } from '@/engine/core'
import { applyAlertFix } from '../fixed-terms'
import { holdTexts } from './hold-texts'

interface Props {
  deployment: Deployment
  held: HeldValue
  workflowId: string | undefined
  onOpenChange: (open: boolean) => void
}

/**
 * The deploy sheet for the running graph with the settings that accept a held value. Undeployed edits of the workflow are not signed along
 * with them. The workflow gets the settings afterwards, because it would otherwise differ from what is deployed.
 */
export function AcceptSheet({ deployment, held, workflowId, onOpenChange }: Props) {
  // Both are captured once, so that polling cannot change the value while the owner reads it.
  const [fix] = useState({ node: held.node, settings: held.acceptance })
  const [graph] = useState(() => {
    const running = { ...graphSchema.parse(deployment.graph), name: deployment.name }
    // A brick inside a custom brick has settings of its own only in the expanded graph.
    return applyAlertFix(running, fix) ?? applyAlertFix(expandGraph(running).graph, fix) ?? running
  })
  const save = useMutation(
    async () => {
      if (workflowId === undefined) return
      const params = { id: workflowId }
      const { graph: edited, revision } = await callApi(routes.getWorkflow, { params })
      const accepted = applyAlertFix(edited, fix)
      if (accepted) await callApi(routes.saveWorkflow, { params, body: { revision, graph: accepted } })
      void refreshQueries('workflows')
    },
    { onError: ({ detail }) => toast.warn(holdTexts.unsaved, { text: detail }) },
  )
  return (
    <DeploySheet
      open
      onOpenChange={onOpenChange}
      graph={graph}
      upgrades={deployment.id}
      onDeployed={() => save.run()}
      lastDryRun={{ state: 'none' }}
    />
  )
}
