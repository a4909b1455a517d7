import type { Metadata } from 'next'
import { OpenEditor } from '../../../_editor/open-editor'
import { loadPageData } from '../../../_server/load-server'

export const metadata: Metadata = { title: 'New workflow' }

export default async function NewWorkflowPage({
  searchParams,
}: {
  searchParams: Promise<Partial<Record<'template' | 'form' | 'run' | 'compare' | 'source' | 'draft' | 'demo', string | string[]>>>
}) {
  const { template, form, run, compare, source, draft, demo } = await searchParams
  const brickMetadata = (await loadPageData()).listSketches()
  if (typeof run === 'string')
    return (
      <OpenEditor
        brickMetadata={brickMetadata}
        run={run}
        compares={typeof compare === 'string' ? compare : undefined}
        source={typeof source === 'string' ? source : undefined}
        inDraft={draft !== undefined}
      />
    )
  if (demo !== undefined) return <OpenEditor brickMetadata={brickMetadata} isDemo />
  if (typeof template !== 'string') return <OpenEditor brickMetadata={brickMetadata} />
  return <OpenEditor brickMetadata={brickMetadata} template={template} filled={typeof form === 'string' ? form : undefined} />
}
