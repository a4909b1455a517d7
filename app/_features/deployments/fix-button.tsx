'use client'
import { Wrench } from 'lucide-react'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { Button } from '@/app/_ui/controls/button'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { toast } from '@/app/_ui/overlays/toast'
import type { Graph } from '@/engine/core'
import { deploymentTexts } from './texts'

/** The deploy sheet, loaded on demand because it imports every brick. */
const DeploySheet = lazyComponent(() => import('@/app/_editor/deploy/deploy-sheet').then(({ DeploySheet }) => DeploySheet), {
  rare: true,
})

const texts = deploymentTexts.notices

interface FixButtonProps {
  workflowId: string
  /** The deployment to upgrade. Without it, the sheet chooses by the connected account. */
  upgrades?: string
  title: string
  /** Returns the fixed graph, null if the user cancelled, or undefined if the workflow no longer has the brick to fix. */
  fix(graph: Graph): Promise<Graph | null> | Graph | undefined
}

/** Applies a fix to a deployment’s workflow, saves it, and opens the deploy sheet. */
export function FixButton({ workflowId, upgrades, title, fix }: FixButtonProps) {
  const [saved, setSaved] = useState<{ graph: Graph; revision: number }>()

  const { run, busy } = useMutation(
    async () => {
      const workflow = await callApi(routes.getWorkflow, { params: { id: workflowId } })
      const graph = await fix(workflow.graph)
      if (graph === null) return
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
        {title}
      </Button>
      {saved && (
        <DeploySheet
          open
          onOpenChange={(open) => !open && setSaved(undefined)}
          graph={saved.graph}
          workflowId={workflowId}
          {...(upgrades && { upgrades })}
          revision={saved.revision}
          lastDryRun={{ state: 'none' }}
        />
      )}
    </>
  )
}
