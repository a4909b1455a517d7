'use client'
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { BrickIcon } from '@/app/_graph/marks/brick-icon'
import { MAIN_ID } from '@/app/_ui/layout/skip-link'
import type { PaletteCommand } from '@/app/_ui/overlays/command-palette'
import { useCommands } from '@/app/_ui/overlays/command-provider'
import { toast } from '@/app/_ui/overlays/toast'
import { useMediaQuery } from '@/app/_ui/use-media-query'
import { findBrick, type Graph } from '@/engine/core'
import { lazyComponent } from '../_ui/lazy-component'
import { uiTexts } from '../_ui/texts'
import { CanvasFrame } from './canvas/canvas-frame'
import { BrickLayoutsProvider } from './canvas/nodes/brick-layouts-context'
import { commandDisabledReason, commands } from './commands'
import { keysOf } from './commands/keys'
import { ShellProvider, useCommandContext, useRun } from './commands/use-run'
import { WEAKENING_TOAST } from './conditions/weakening-notice'
import { useReopenedDraft } from './draft/use-reopened-draft'
import { useGuideMemory } from './empty/use-guide'
import { describeBrickInGraph } from './find/describe-brick'
import { Inspector } from './inspector/inspector'
import { Overlays } from './overlays/overlays'
import { Palette } from './palette/palette'
import { sectionsOf } from './palette/sections'
import { useAddBrick } from './palette/use-add-brick'
import { BottomPanel } from './panel/bottom-panel'
import { SaverProvider, useSaveView } from './save/save-context'
import type { Saver } from './save/saver'
import { useLeaveGuard } from './save/use-leave-guard'
import { useRemoteSync } from './save/use-remote-sync'
import { EditorProvider, useEditor, useEditorStore } from './state/context'
import { shownProblems } from './state/shown-problems'
import type { EditorStore } from './state/store'
import { editorTexts } from './texts'
import { EditorBar } from './top/editor-bar'
import { useKeys } from './use-keys'
import { useShell } from './use-shell'

const MobileDock = lazyComponent(() => import('./mobile/mobile-dock').then(({ MobileDock }) => MobileDock), {
  fallback: <div className="box-content h-control-lg shrink-0 border-line border-t bg-panel py-2 pointer-coarse:h-11" />,
  rare: true,
})

const LiveBar = lazyComponent(() => import('./top/live-bar').then(({ LiveBar }) => LiveBar), { rare: true })

interface EditorProps {
  store: EditorStore
  saver: Saver | undefined
  /** A static picture of the workflow, shown until the canvas has rendered. */
  still?: ReactNode
  /** The workflow had a deployment when it was opened. */
  wasDeployed?: boolean
  /** The bar that explains the failed run with which the editor was opened. */
  failureBar?: ReactNode
}

/** The editor of one workflow. */
export function Editor({ store, saver, still, wasDeployed = false, failureBar }: EditorProps) {
  const search = useRef<HTMLInputElement>(null)
  const inspector = useRef<HTMLElement>(null)
  const isNarrow = useMediaQuery('(width < 48rem)')
  const shell = useShell(store, saver, search, inspector)
  return (
    <EditorProvider store={store}>
      <SaverProvider saver={saver}>
        <ShellProvider shell={shell}>
          <BrickLayoutsProvider>
            <div className="relative flex h-dvh flex-col overflow-hidden">
              <EditorBar />
              <DeploymentStatus wasDeployed={wasDeployed} />
              {failureBar}
              <div className="flex min-h-0 flex-1">
                <Palette searchRef={search} />
                <main id={MAIN_ID} tabIndex={-1} className="relative flex min-w-0 flex-1 flex-col outline-none">
                  <CanvasFrame still={still} />
                  <BottomPanel />
                  {isNarrow && <MobileDock showsFailure={failureBar !== undefined} />}
                </main>
                <Column frameRef={inspector} />
              </div>
            </div>
            <Overlays />
            <EditorListeners saver={saver} />
          </BrickLayoutsProvider>
        </ShellProvider>
      </SaverProvider>
    </EditorProvider>
  )
}

/** Loads the deployment status only for a workflow that was deployed, or whose deploy sheet has been opened. */
function DeploymentStatus({ wasDeployed }: { wasDeployed: boolean }) {
  const { id } = useSaveView()
  const isDeploying = useEditor((state) => state.overlay?.kind === 'deploy')
  const [isNeeded, setNeeded] = useState(wasDeployed)
  if (isDeploying && !isNeeded) setNeeded(true)
  return isNeeded && id !== undefined ? <LiveBar workflowId={id} /> : null
}

/** The right column, which is hidden while it has nothing to show. */
function Column({ frameRef }: { frameRef: React.RefObject<HTMLElement | null> }) {
  const shown = useEditor((state) => state.history.present.nodes.length > 0)
  return shown ? <Inspector frameRef={frameRef} /> : null
}

/** Sets up shortcuts, the command palette, screen reader announcements, and the warning before leaving with unsaved changes. */
function EditorListeners({ saver }: { saver: Saver | undefined }) {
  const announcement = useEditor((state) => state.announcement)
  const bricks = useEditor((state) => state.bricks)
  const history = useEditor((state) => state.history)
  const run = useRun()
  const context = useCommandContext()
  const store = useEditorStore()
  const graphBricks = useGraphBricks()
  const add = useAddBrick()
  useKeys(true)
  useGuideMemory()
  const paletteCommands = useMemo<PaletteCommand[]>(
    () => [
      ...commands
        .filter(({ id }) => id !== 'help.commands' && !id.startsWith('edit.nudge'))
        .map((command) => {
          const [keys] = keysOf(command)
          return {
            id: command.id,
            group: command.group,
            title: command.title,
            ...(keys === undefined ? {} : { keys }),
            refusal: () => commandDisabledReason(command, context()),
            run: () => run(command),
          }
        }),
      ...graphBricks.map(({ id, title, icon }) => ({
        id: `brick.${id}`,
        group: editorTexts.commandGroups.bricks,
        title: editorTexts.commandGroups.goTo(title),
        note: id,
        icon: <BrickIcon name={icon} />,
        run: () => {
          const state = store.getState()
          state.set({ aside: 'brick' })
          state.canvas?.focus(id)
          state.announce(describeBrickInGraph(state.history.present, state.catalogue, state.compiled, id))
        },
      })),
      ...sectionsOf(bricks)
        .flatMap((section) => section.bricks)
        .map((brick) => ({
          id: `add.${brick.id}`,
          group: editorTexts.commandGroups.add,
          title: editorTexts.commandGroups.addBrick(brick.title),
          icon: <BrickIcon name={brick.icon} />,
          words: [brick.summary, ...(brick.keywords ?? [])].join(' '),
          run: (search: string) => add(brick, search),
        })),
    ],
    [run, context, store, add, bricks, graphBricks],
  )
  useCommands(paletteCommands)
  useLeaveGuard()
  useReopenedDraft((source) => store.getState().set({ overlay: { kind: 'draft', source } }))
  useRemoteSync(saver)
  useProblemAnnouncements()
  const title = history.present.name
  useEffect(() => {
    document.title = `${title} · ${uiTexts.brand}`
  }, [title])
  return (
    <div aria-live="polite" role="status" className="sr-only">
      {announcement}
    </div>
  )
}

/** The bricks in the graph by name; the same list while bricks only move or change their settings. */
function useGraphBricks() {
  const catalogue = useEditor((state) => state.catalogue)
  const nodes = useEditor((state) => state.history.present.nodes)
  const [graphBricks, setGraphBricks] = useState(nodes)
  if (graphBricks !== nodes && !sameNames(graphBricks, nodes)) setGraphBricks(nodes)
  return useMemo(
    () =>
      graphBricks.map(({ id, brick, version }) => {
        const found = findBrick(catalogue, brick, version)
        return { id, title: found?.title ?? brick, icon: found?.icon }
      }),
    [graphBricks, catalogue],
  )
}

const sameNames = (before: Graph['nodes'], after: Graph['nodes']): boolean =>
  before.length === after.length &&
  after.every(({ id, brick, version }, at) => {
    const other = before[at]
    return other?.id === id && other.brick === brick && other.version === version
  })

/** Announces, after a debounce, that an edit has made something wrong, or has completed the workflow. */
function useProblemAnnouncements() {
  const news = useEditor((state) => {
    if (state.compiled.result.ok) return editorTexts.news.compiles
    const wrong = shownProblems(state).filter(({ kind }) => kind === 'wrong').length
    return wrong > 0 ? editorTexts.news.problems(wrong) : undefined
  })
  const announce = useEditor((state) => state.announce)
  const [before, setBefore] = useState(news)
  useEffect(() => {
    if (news === before) return
    const timer = setTimeout(() => {
      setBefore(news)
      if (news !== undefined) announce(news)
    }, 900)
    return () => clearTimeout(timer)
  }, [news, before, announce])
  useEffect(() => () => ['refused-wire', WEAKENING_TOAST].forEach(toast.dismiss), [])
}
