'use client'
import { Wrench } from 'lucide-react'
import { useState } from 'react'
import type { Graph } from '@/engine/core'
import { callApi, routes } from '../_client/api'
import { useMutation } from '../_client/use-mutation'
import { refreshQueries } from '../_client/use-query'
import type { DeploymentNotice } from '../_schemas'
import { Button } from '../_ui/button'
import { toast } from '../_ui/toast'
import { applyNoticeFix } from './fixed-terms'
import { DeploySheet } from './lazy-deploy-sheet'
import { deploymentTexts } from './texts'

const texts = deploymentTexts.notices

/** Makes the change that mends a deployment in its workflow, and opens the sheet that deploys it. */
export function FixButton({ workflowId, mend }: { workflowId: string; mend: NonNullable<DeploymentNotice['mend']> }) {
  const [saved, setSaved] = useState<{ graph: Graph; revision: number }>()

  const { run, busy } = useMutation(
    async () => {
      const workflow = await callApi(routes.getWorkflow, { params: { id: workflowId } })
      const graph = applyNoticeFix(workflow.graph, mend)
      if (!graph) return void toast.warn(texts.mendGone)
      const { revision } = await callApi(routes.saveWorkflow, { params: { id: workflowId }, body: { revision: workflow.revision, graph } })
      void refreshQueries('workflows')
      setSaved({ graph, revision })
    },
    { onError: ({ detail }) => toast.bad(texts.mendFailed, { text: detail }) },
  )

  return (
    <>
      <Button size="sm" busy={busy} icon={<Wrench size={13} aria-hidden="true" />} onClick={() => run()}>
        {mend.title}
      </Button>
      {saved && (
        <DeploySheet
          open
          onOpenChange={(open) => !open && setSaved(undefined)}
          graph={saved.graph}
          workflowId={workflowId}
          revision={saved.revision}
          lastDryRun={{ state: 'none' }}
        />
      )}
    </>
  )
}
