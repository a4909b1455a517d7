import type { Metadata } from 'next'
import { headers } from 'next/headers'
import { Suspense } from 'react'
import type { Graph } from '@/engine/core'
import { StaticOverview } from '../../../_editor/canvas/overview/static-overview'
import { OpenEditor } from '../../../_editor/open-editor'
import { loadPageData } from '../../../_server/load-server'

export const metadata: Metadata = { title: 'Workflow' }

export default async function WorkflowPage({
  params,
  searchParams,
}: {
  params: Promise<{ id: string }>
  searchParams: Promise<{ deploy?: string | string[]; backtest?: string | string[] }>
}) {
  const { id } = await params
  const { deploy, backtest } = await searchParams
  const { listSketches, workflowToShow } = await loadPageData()
  // The promise is not awaited, so the workflow streams to the browser in parallel with the page’s JavaScript.
  const workflow = workflowToShow(id, { headers: await headers() })
  return (
    <OpenEditor
      brickMetadata={listSketches()}
      id={id}
      sheet={deploy === '1' ? 'deploy' : backtest === '1' ? 'backtest' : undefined}
      prefetched={workflow.then((found) => JSON.stringify(found))}
      still={
        <Suspense fallback={null}>
          <Still workflow={workflow} />
        </Suspense>
      }
    />
  )
}

/** A static picture of a large workflow, shown until the editor has loaded. */
async function Still({ workflow }: { workflow: Promise<{ graph: Graph } | undefined> }) {
  const found = await workflow
  const picture = found && (await loadPageData()).largeGraphPicture(found.graph)
  return picture ? <StaticOverview {...picture} /> : null
}
