'use client'
import { useRouter } from 'next/navigation'
import { type ReactNode, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { RequireRole } from '@/app/_client/require-role'
import { Button } from '@/app/_ui/controls/button'
import { ErrorBoundary } from '@/app/_ui/layout/error-boundary'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { MAIN_ID } from '@/app/_ui/layout/skip-link'
import { TopBarEnd, TopBarFrame } from '@/app/_ui/layout/top-bar'
import { callApi, routes } from '../../_client/api'
import { useMutation } from '../../_client/use-mutation'
import { lazyComponent } from '../../_ui/lazy-component'
import { useMediaQuery } from '../../_ui/use-media-query'
import { Canvas } from '../canvas/canvas'
import { BrickLayoutsProvider } from '../canvas/nodes/brick-layouts-context'
import { ShellProvider } from '../commands/use-run'
import { BrickPanel } from '../inspector/inspector'
import { CustomBrickOverlay } from '../overlays/custom-brick-overlay'
import { BottomPanel } from '../panel/bottom-panel'
import { EditorProvider } from '../state/context'
import type { EditorStore } from '../state/store'
import { editorTexts } from '../texts'
import { useShell } from '../use-shell'
import { previewTexts as texts } from './texts'

const ZoneList = lazyComponent(() => import('../mobile/zone-list').then(({ ZoneList }) => ZoneList))

/**
 * A read-only graph with the settings of its bricks. Users who may create workflows can open a copy. `children` are shown above the canvas.
 * A phone opens on a list of the bricks, because a whole canvas is too small to read there.
 */
export function Preview({ store, text, children }: { store: EditorStore; text: string; children?: ReactNode }) {
  const router = useRouter()
  const emptyRef = useRef(null)
  const shell = useShell(store, undefined, emptyRef, emptyRef)
  const isNarrow = useMediaQuery('(width < 48rem)')
  const [prefersList, setPrefersList] = useState(true)
  const graph = store.getState().history.present
  const selectedId = useStore(store, ({ selection }) => (selection.size === 1 ? [...selection][0] : undefined))
  const {
    run: copy,
    busy,
    succeeded,
    problem,
  } = useMutation(async () => {
    const { id } = await callApi(routes.createWorkflow, { body: { graph, numbered: true } })
    router.push(`/w/${id}`)
  })
  return (
    <EditorProvider store={store}>
      <ShellProvider shell={shell}>
        <BrickLayoutsProvider>
          <div className="flex h-dvh flex-col overflow-hidden">
            <TopBarFrame markOnly={isNarrow}>
              {!isNarrow && <h1 className="min-w-0 truncate font-strong text-sm">{graph.name}</h1>}
              <span className="truncate text-ink-3 text-xs max-md:hidden">{text}</span>
              <TopBarEnd>
                <RequireRole least="editor">
                  <Button variant="primary" busy={busy || succeeded} onClick={() => copy()}>
                    {texts.open}
                  </Button>
                </RequireRole>
              </TopBarEnd>
            </TopBarFrame>
            <main id={MAIN_ID} tabIndex={-1} className="relative flex min-h-0 flex-1 flex-col outline-none">
              {isNarrow && <h1 className="shrink-0 truncate border-line border-b bg-panel px-4 py-2 font-strong text-sm">{graph.name}</h1>}
              {children}
              <div className="relative min-h-0 flex-1">
                {isNarrow && prefersList ? (
                  <section aria-label={editorTexts.mobile.list} className="absolute inset-0 overflow-y-auto bg-canvas">
                    <ZoneList />
                  </section>
                ) : (
                  <Canvas />
                )}
                {selectedId !== undefined && (
                  <aside
                    aria-label={editorTexts.inspector.label}
                    className="absolute right-0 bottom-0 z-panel flex flex-col overflow-y-auto border-line bg-panel max-md:left-0 max-md:max-h-3/5 max-md:border-t md:top-0 md:w-inspector md:border-l"
                  >
                    <ErrorBoundary key={selectedId}>
                      <BrickPanel />
                    </ErrorBoundary>
                  </aside>
                )}
                {problem && (
                  <div className="absolute top-3 left-3 w-105 max-w-[calc(100%-1.5rem)]">
                    <ErrorState
                      title={editorTexts.save.failed}
                      what={problem.detail}
                      remedy={problem.remedy}
                      code={problem.code}
                      onRetry={() => copy()}
                    />
                  </div>
                )}
              </div>
              <BottomPanel />
              {isNarrow && (
                <div className="flex shrink-0 flex-col border-line border-t bg-panel px-4 py-2">
                  <Button size="lg" onClick={() => (selectedId === undefined ? setPrefersList(!prefersList) : store.getState().select([]))}>
                    {selectedId !== undefined ? texts.closeSettings : prefersList ? texts.showCanvas : texts.showList}
                  </Button>
                </div>
              )}
            </main>
          </div>
        </BrickLayoutsProvider>
        <CustomBrickOverlay />
      </ShellProvider>
    </EditorProvider>
  )
}
