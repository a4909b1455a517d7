import type { Metadata } from 'next'
import { headers } from 'next/headers'
import { Suspense } from 'react'
import { LARGE } from '../../_editor/canvas/draw'
import { StillOverview } from '../../_editor/canvas/overview/still-overview'
import { OpenEditor } from '../../_editor/open-editor'
import { catalogue } from '../../_server/catalogue'
import { workflowToShow } from '../../_server/workflows/workflows'
import { sketches } from '../sketches'

export const metadata: Metadata = { title: 'Workflow' }

export default async function WorkflowPage({
  params,
  searchParams,
}: {
  params: Promise<{ id: string }>
  searchParams: Promise<{ deploy?: string | string[] }>
}) {
  const { id } = await params
  const { deploy } = await searchParams
  // It travels while the page’s code does.
  const workflow = workflowToShow(id, { headers: await headers() })
  return (
    <OpenEditor
      sketches={sketches}
      id={id}
      deploy={deploy === '1'}
      brought={workflow.then((found) => JSON.stringify(found))}
      still={
        <Suspense fallback={null}>
          <Still workflow={workflow} />
        </Suspense>
      }
    />
  )
}

/** What a large workflow looks like, until the editor has come. */
async function Still({ workflow }: { workflow: ReturnType<typeof workflowToShow> }) {
  const found = await workflow
  return found && found.graph.nodes.length > LARGE ? <StillOverview graph={found.graph} catalogue={catalogue} /> : null
}
