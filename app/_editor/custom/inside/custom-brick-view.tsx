'use client'
import { ChevronRight, PackageOpen, Pencil } from 'lucide-react'
import { useEffect, useState } from 'react'
import { RequireRole } from '@/app/_client/require-role'
import { Button } from '@/app/_ui/controls/button'
import { toast } from '@/app/_ui/overlays/toast'
import { Window } from '@/app/_ui/overlays/window'
import { type BrickDefinition, expandGraph, type Graph, type Instance, instanceName, instancesAround } from '@/engine/core'
import { lazyComponent } from '../../../_ui/lazy-component'
import { useCommandContext } from '../../commands/use-run'
import { useEditor, useEditorStore } from '../../state/context'
import { customInsideTexts as texts } from '../../texts/custom-inside'
import { unpackInstance } from '../save/unpack-instance'
import { findOutdated, type OutdatedBrick } from '../update/outdated'
import { CustomBrickDialog } from './custom-brick-dialog'
import { InstanceViewer } from './instance-viewer'

const BrickEditor = lazyComponent(() => import('./brick-editor').then(({ BrickEditor }) => BrickEditor), { rare: true })
const UpdateDialog = lazyComponent(() => import('../update/update-dialog').then(({ UpdateDialog }) => UpdateDialog), { rare: true })

/** An edit holds its own definitions, so it survives a change of the workflow in another tab. */
type Stage =
  | { kind: 'view' }
  | { kind: 'edit'; definition: BrickDefinition; available: readonly BrickDefinition[] }
  | { kind: 'update'; outdated: OutdatedBrick }

/** The `custom-inside` overlay: shows the inside of an instance, edits its custom brick, and then offers the saved version. */
export function CustomBrickView() {
  const store = useEditorStore()
  const context = useCommandContext()
  const overlay = useEditor((state) => state.overlay)
  const graph = useEditor((state) => state.history.present)
  const readOnly = useEditor((state) => state.readOnly)
  const [stage, setStage] = useState<Stage>({ kind: 'view' })
  // Preloading keeps the workflow from showing between two stages. A failed load is retried when the stage opens.
  useEffect(() => {
    if (!readOnly) (stage.kind === 'view' ? BrickEditor : UpdateDialog).preload().catch(() => {})
  }, [readOnly, stage.kind])
  if (overlay?.kind !== 'custom-inside') return null
  const close = () => store.getState().set({ overlay: undefined })

  function offerUpdate(edited: BrickDefinition, file: Graph, next: BrickDefinition) {
    const currentGraph = store.getState().history.present
    const copied = currentGraph.nodes.filter(({ brick, version }) => brick === edited.id && version === edited.version)
    const instances = next.id === edited.id ? (findOutdated(currentGraph, [file])[0]?.instances ?? []) : copied
    toast.ok(texts.editor.saved(next.name, next.version), instances.length > 0 ? {} : { text: texts.editor.nested })
    setStage(instances.length > 0 ? { kind: 'update', outdated: { file, next, instances } } : { kind: 'view' })
  }
  if (stage.kind === 'update') return <UpdateDialog outdated={stage.outdated} onClose={close} />
  if (stage.kind === 'edit')
    return (
      <BrickEditor
        definition={stage.definition}
        available={stage.available}
        nested={<CustomBrickView />}
        onSaved={(file, next) => offerUpdate(stage.definition, file, next)}
        onClose={() => setStage({ kind: 'view' })}
      />
    )

  const expansion = expandGraph(graph)
  const instance = expansion.parents.get(overlay.inner ?? '') ?? expansion.instances.get(overlay.node)
  if (!instance)
    return (
      <Window title={texts.missing} onClose={close}>
        <p className="text-sm [overflow-wrap:anywhere]">
          {expansion.diagnostics.find(({ severity }) => severity === 'error')?.message ?? texts.missingText}
        </p>
      </Window>
    )
  const { node, definition } = instance
  const around = instancesAround(expansion, node.id)
  function unpack() {
    unpackInstance(context(), node.id)
    if (store.getState().history.present !== graph) close()
  }
  return (
    <CustomBrickDialog
      title={texts.title(definition.name)}
      path={<Breadcrumb around={around} instance={instance} />}
      onClose={close}
      actions={
        !readOnly && (
          <>
            {around.length === 0 && (
              <Button size="sm" icon={<PackageOpen size={13} aria-hidden="true" />} onClick={unpack}>
                {texts.unpack}
              </Button>
            )}
            <RequireRole least="editor">
              <Button
                size="sm"
                icon={<Pencil size={13} aria-hidden="true" />}
                onClick={() => setStage({ kind: 'edit', definition, available: graph.meta.definitions ?? [] })}
              >
                {texts.edit}
              </Button>
            </RequireRole>
          </>
        )
      }
    >
      <InstanceViewer key={node.id} instance={instance} inner={overlay.inner} />
    </CustomBrickDialog>
  )
}

function Breadcrumb({ around, instance }: { around: readonly Instance[]; instance: Instance }) {
  const store = useEditorStore()
  const expansion = expandGraph(useEditor((state) => state.history.present))
  const version = <span className="whitespace-nowrap text-ink-3 text-xs">{texts.version(instance.definition.version)}</span>
  if (around.length === 0) return version
  return (
    <nav aria-label={texts.path} className="flex min-w-0 flex-wrap items-center gap-1 text-xs">
      {around.map((outer, at) => (
        <span key={outer.node.id} className="flex min-w-0 items-center gap-1">
          <Button
            size="sm"
            variant="ghost"
            className="min-w-0"
            onClick={() =>
              store.getState().set({ overlay: { kind: 'custom-inside', node: outer.node.id, inner: (around[at + 1] ?? instance).node.id } })
            }
          >
            <span className="max-w-40 truncate">{instanceName(expansion, outer)}</span>
          </Button>
          <ChevronRight size={12} aria-hidden="true" className="shrink-0 text-ink-3" />
        </span>
      ))}
      <span aria-current="location" className="mr-2 max-w-40 truncate font-medium">
        {instanceName(expansion, instance)}
      </span>
      {version}
    </nav>
  )
}
