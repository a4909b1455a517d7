'use client'
import { useRouter } from 'next/navigation'
import { useState } from 'react'
import { importOnDemand } from '@/app/_client/import-on-demand'
import { useMutation } from '@/app/_client/use-mutation'
import { withBasePath } from '@/app/_ui/base-path'
import { Button } from '@/app/_ui/controls/button'
import { CopyButton } from '@/app/_ui/controls/copy-button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { Graph } from '@/engine/core'
import type { LastDryRun } from '../deploy'
import { MAX_QUERY_CHARS } from './form-link'
import { formTexts as texts } from './texts'
import { createWorkflowSaver, type SavedForm } from './workflow-saver'

const DeploySheet = lazyComponent(() => import('../deploy').then(({ DeploySheet }) => DeploySheet))

interface FormActionsProps {
  slug: string
  /** The filled-in workflow; undefined while a value has the wrong type. */
  graph: Graph | undefined
  /** The form’s query string. */
  query: string
  /** Why the workflow cannot be deployed. */
  blocked: string | undefined
  lastDryRun: LastDryRun
}

/** Deploy, Open in editor and Copy link, and the deploy sheet. */
export function FormActions({ slug, graph, query, blocked, lastDryRun }: FormActionsProps) {
  const router = useRouter()
  const [save] = useState(createWorkflowSaver)
  const [saved, setSaved] = useState<SavedForm>()
  const [sheet, setSheet] = useState<SavedForm & { input: string }>()
  const editorQuery = new URLSearchParams({ template: slug, form: query }).toString()

  const deploy = useMutation(async (input: Graph) => {
    const [workflow] = await Promise.all([save(input), importOnDemand(DeploySheet.preload).catch(() => {})])
    setSaved(workflow)
    setSheet({ ...workflow, input: JSON.stringify(input) })
  })
  // Once the form has a workflow, the editor opens that one. Values that do not fit into a URL also need one.
  const edit = useMutation(async (input: Graph) =>
    router.push(saved || editorQuery.length > MAX_QUERY_CHARS ? `/w/${(await save(input)).id}` : `/w/new?${editorQuery}`),
  )
  const isLeaving = edit.busy || edit.succeeded
  const problem = deploy.problem ?? edit.problem
  const start = (action: typeof deploy, other: typeof deploy) => {
    if (!graph || other.busy) return
    other.reset()
    action.run(graph)
  }

  return (
    <div className="flex flex-col gap-2 max-md:contents">
      <div className="flex flex-wrap gap-2 border-line max-md:sticky max-md:bottom-0 max-md:border-t max-md:bg-canvas max-md:py-3">
        {problem && (
          <ErrorState className="w-full" title={texts.saveFailed} what={problem.detail} remedy={problem.remedy} code={problem.code} />
        )}
        <Button variant="primary" className="max-md:grow" busy={deploy.busy} disabledReason={blocked} onClick={() => start(deploy, edit)}>
          {texts.deploy}
        </Button>
        <Button busy={isLeaving} disabledReason={graph ? undefined : texts.blocked.errors} onClick={() => start(edit, deploy)}>
          {texts.openEditor}
        </Button>
        {query.length > MAX_QUERY_CHARS ? (
          <Button disabledReason={texts.linkTooLong}>{texts.copyLink}</Button>
        ) : (
          <CopyButton
            variant="secondary"
            size="md"
            label={texts.copyLink}
            text={`${location.origin}${withBasePath(`/templates/${slug}`)}${query && `?${query}`}`}
          >
            {texts.copyLink}
          </CopyButton>
        )}
      </div>
      <p className="wrap-anywhere text-ink-3 text-xs">
        {saved ? (
          <>
            {texts.saved} <TextLink href={`/w/${saved.id}`}>{saved.graph.name}</TextLink>.
          </>
        ) : (
          texts.unsaved
        )}
      </p>
      {sheet && (
        <DeploySheet
          open
          onOpenChange={(open) => open || setSheet(undefined)}
          graph={sheet.graph}
          workflowId={sheet.id}
          revision={sheet.revision}
          // A value may have changed while the workflow was being saved.
          lastDryRun={sheet.input === JSON.stringify(graph) ? lastDryRun : { state: 'none' }}
        />
      )}
    </div>
  )
}
