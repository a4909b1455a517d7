'use client'
import { type ReactNode, useEffect, useState } from 'react'
import { importOnDemand } from '@/app/_client/import-on-demand'
import { useSession } from '@/app/_client/use-session'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { MAIN_ID } from '@/app/_ui/layout/skip-link'
import { TopBar } from '@/app/_ui/layout/top-bar'
import { emptyGraph, type Graph } from '@/engine/core'
import { callApi, type Problem, routes, toProblem } from '../_client/api'
import { newId } from '../_client/new-id'
import type { Workflow } from '../_schemas'
import { withBasePath } from '../_ui/base-path'
import { lazyComponent } from '../_ui/lazy-component'
import { loadCode, showLoadError } from '../_ui/load-code'
import { preloadCanvas } from './canvas/canvas-frame'
import type { BrickMetadata } from './catalogue/brick-metadata'
import { loadBricksForGraph, loadBricksOnDemand } from './catalogue/load-bricks'
import { LIARS_TEMPLATE, showLiars } from './dry-run/liars-demo'
import type { PastFailure } from './dry-run/open-run'
import { Editor } from './editor'
import { EditorSkeleton } from './editor-skeleton'
import { apiBackend } from './save/api-backend'
import type { RemoteEdit } from './save/save-state'
import { Saver } from './save/saver'
import { openTabChannel } from './save/tab-channel'
import { lockTabName } from './save/tab-name'
import { wasEditedBeforeReload } from './save/use-leave-guard'
import { makeStore } from './state/make-store'
import type { EditorStore } from './state/store'
import { editorTexts } from './texts'

type LoadState =
  | { state: 'loading' }
  | { state: 'failed'; problem: Problem }
  | { state: 'open'; store: EditorStore; saver: Saver; wasDeployed: boolean }
  | { state: 'viewed'; store: EditorStore }

// Only users with the viewer role see the preview, so it is lazy-loaded.
const Preview = lazyComponent(() => import('./share/preview').then(({ Preview }) => Preview), { rare: true, fallback: <EditorSkeleton /> })

const PastFailureBar = lazyComponent(() => import('./dry-run/past-failure-bar').then(({ PastFailureBar }) => PastFailureBar), {
  rare: true,
})

const consumedPrefetches = new WeakSet<Promise<string | undefined>>()

/**
 * Returns the workflow that the server prefetched with the page. It is used only once, because a user who returns to a cached page needs
 * the current workflow.
 */
async function takePrefetched(prefetched: Promise<string | undefined> | undefined): Promise<Workflow | undefined> {
  if (!prefetched || consumedPrefetches.has(prefetched)) return undefined
  consumedPrefetches.add(prefetched)
  try {
    const text = await prefetched
    return text === undefined ? undefined : JSON.parse(text)
  } catch {
    // The connection broke. The caller falls back to the API, which returns the workflow or an error.
    return undefined
  }
}

/** Opens a workflow by its id, a template, or an empty canvas, and shows an error if that fails. */
export function OpenEditor({
  brickMetadata,
  id,
  prefetched,
  still,
  isDemo = false,
  template = isDemo ? LIARS_TEMPLATE : undefined,
  filled,
  run,
  compares,
  source,
  inDraft = false,
  sheet,
}: {
  /** The metadata of all built-in bricks. */
  brickMetadata: readonly BrickMetadata[]
  id?: string
  /** The workflow’s API response, prefetched with the page. It resolves to undefined if there is none, and the API then reports why. */
  prefetched?: Promise<string | undefined>
  /** A static picture of the workflow, shown until the canvas has rendered. */
  still?: ReactNode
  /** Opens the demo’s template on a dry run in which workers lie. */
  isDemo?: boolean
  template?: string | undefined
  /** The query string of the template’s form. With it, the template opens with its parameters and these values. */
  filled?: string | undefined
  run?: string
  /** Opens the response that `run` refused beside the confirmed one, preferably that of the brick with this id. */
  compares?: string | undefined
  /** With `compares`, the name of the entry of a Sources brick whose response is opened. The run need not have failed. */
  source?: string | undefined
  /** Replays `run` in the workflow as it is now, even if that was edited since. */
  inDraft?: boolean
  /** The sheet to open over the workflow. */
  sheet?: 'deploy' | 'backtest' | undefined
}) {
  const [loadState, setLoadState] = useState<LoadState>({ state: 'loading' })
  const [failure, setFailure] = useState<PastFailure>()
  const [tries, setTries] = useState(0)
  const isNewToViewer = useSession()?.role === 'viewer' && id === undefined

  // biome-ignore lint/correctness/useExhaustiveDependencies: a further try asks again
  useEffect(() => {
    let isMounted = true
    let saver: Saver | undefined
    let wasDeployed = run !== undefined
    const controller = new AbortController()
    async function open(graph: Graph, workflow?: Pick<Workflow, 'id' | 'revision' | 'role'>, asked = false) {
      const canvas = graph.nodes.length > 0 ? preloadCanvas().catch(() => {}) : undefined
      const [tab, bricks] = await Promise.all([lockTabName(newId()), loadBricksForGraph(graph, brickMetadata), canvas])
      if (!isMounted) return undefined
      const readOnly = workflow ? workflow.role === 'viewer' : isNewToViewer
      const store = makeStore(bricks, graph, { readOnly })
      loadBricksOnDemand(store, controller.signal)
      if (readOnly) {
        setLoadState({ state: 'viewed', store })
        return store
      }
      saver = new Saver(
        {
          store,
          backend: apiBackend,
          draftStorage: localStorage,
          now: Date.now,
          newSaveId: newId,
          tab,
          asked,
          tabChannel: openTabChannel(),
          onRemoteEdit: (remoteEdit) => void showRemoteEdit(store, remoteEdit),
          // The URL changes to the new workflow’s without a reload.
          onCreated: (createdId) => history.replaceState(null, '', withBasePath(`/w/${createdId}`)),
        },
        workflow?.id,
        workflow?.revision ?? 0,
      )
      setLoadState({ state: 'open', store, saver, wasDeployed })
      return store
    }
    // If this preload fails, the code is requested again when the canvas renders.
    if (id !== undefined || template !== undefined || run !== undefined) preloadCanvas().catch(() => {})
    async function load() {
      if (id !== undefined) {
        const workflow =
          (await takePrefetched(prefetched)) ?? (await callApi(routes.getWorkflow, { params: { id } }, { signal: controller.signal }))
        wasDeployed = workflow.deployments.length > 0
        const store = await open(workflow.graph, workflow)
        if (store && sheet) (await importOnDemand(() => import('./deploy/open-from-link'))).openLinkedSheet(store, sheet)
      } else if (template !== undefined) {
        // The template is saved as a workflow on the first edit. If a reload has interrupted that, the edit’s draft is restored.
        const found = await callApi(routes.getTemplate, { params: { slug: template } }, { signal: controller.signal })
        const graph =
          filled === undefined
            ? found.graph
            : (await importOnDemand(() => import('./template-form/open-filled'))).graphFromFormQuery(found, filled)
        const isUnedited = !wasEditedBeforeReload()
        const store = await open(graph, undefined, isUnedited)
        if (store && isDemo && isUnedited) showLiars(store)
      } else if (run !== undefined) {
        const { openRun, showRun } = await import('./dry-run/open-run')
        const opened = await openRun(run, inDraft, controller.signal)
        const { graph, workflow, deploymentId } = opened
        const refusals = compares !== undefined ? await importOnDemand(() => import('./source/refusals')) : undefined
        if (workflow) history.replaceState(null, '', withBasePath(`/w/${workflow.id}?upgrade=${deploymentId}`))
        const store = await open(graph, workflow)
        if (!store) return
        setFailure(opened.failure)
        showRun(store, opened)
        refusals?.compareAfterDryRun(store, source, compares)
      } else await open(emptyGraph(editorTexts.untitled))
    }
    setLoadState({ state: 'loading' })
    setFailure(undefined)
    load().catch((error: unknown) => {
      if (isMounted && !controller.signal.aborted) setLoadState({ state: 'failed', problem: toProblem(error) })
    })
    return () => {
      isMounted = false
      controller.abort()
      saver?.close()
    }
  }, [id, isDemo, template, filled, run, inDraft, tries, isNewToViewer])

  if (loadState.state === 'loading') return <EditorSkeleton>{still}</EditorSkeleton>
  const failureBar = failure && <PastFailureBar failure={failure} />
  if (loadState.state === 'open')
    return (
      <Editor store={loadState.store} saver={loadState.saver} still={still} wasDeployed={loadState.wasDeployed} failureBar={failureBar} />
    )
  if (loadState.state === 'viewed')
    return (
      <Preview store={loadState.store} text={editorTexts.preview.viewed}>
        {failureBar}
      </Preview>
    )
  const { problem } = loadState
  const missing = problem.status === 404 || problem.status === 410
  return (
    <div className="flex min-h-dvh flex-col">
      <TopBar />
      <main id={MAIN_ID} className="mx-auto flex w-full max-w-130 flex-1 flex-col justify-center p-4">
        <ErrorState
          title={missing ? editorTexts.error.missing : editorTexts.error.title}
          what={problem.detail}
          remedy={problem.remedy}
          code={problem.code}
          onRetry={missing ? undefined : () => setTries(tries + 1)}
          action={
            <>
              <ButtonLink href="/workflows">{editorTexts.error.toList}</ButtonLink>
              {problem.code === 'workflow_deleted' && <ButtonLink href="/workflows/deleted">{editorTexts.error.toDeleted}</ButtonLink>}
              <ButtonLink href="/w/new">{editorTexts.error.new}</ButtonLink>
            </>
          }
        />
      </main>
    </div>
  )
}

/** The code that describes a change is loaded when the first one arrives. */
const showRemoteEdit = (store: EditorStore, remoteEdit: RemoteEdit): Promise<void> =>
  loadCode(() => import('./save/announce-remote-edit')).then(
    ({ announceRemoteEdit }) => announceRemoteEdit(store, remoteEdit),
    () => showLoadError(() => void showRemoteEdit(store, remoteEdit)),
  )
