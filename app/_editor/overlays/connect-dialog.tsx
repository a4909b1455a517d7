'use client'
import { useState } from 'react'
import { labelOfPort } from '@/app/_graph/brick-layout'
import { BrickIcon } from '@/app/_graph/marks/brick-icon'
import { TypeGlyph } from '@/app/_graph/marks/type-glyph'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { toast } from '@/app/_ui/overlays/toast'
import { Window } from '@/app/_ui/overlays/window'
import { autoWirePorts } from '@/bricks/kit'
import { findBrick } from '@/engine/core'
import { useBrickLayouts } from '../canvas/nodes/brick-layouts-context'
import { drawWire } from '../conditions/draw-wire'
import { type Candidate, candidatesFor } from '../edit/compatible'
import { useEditor, useEditorStore } from '../state/context'
import { connectTexts } from '../texts/connect'
import { ChooseList } from './choose-list'

/** Draws a wire by keyboard: choose one of the brick’s ports, then one that takes it. */
export function ConnectDialog({ node }: { node: string }) {
  const texts = connectTexts.connect
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const views = useEditor((state) => state.compiled.views)
  const brickLayouts = useBrickLayouts()
  const brickLayout = brickLayouts.get(node)
  const view = views[node]
  const ends = [
    ...Object.entries(view?.outputs ?? {}).map(([port, type]) => ({
      key: `from ${port}`,
      port,
      type,
      direction: 'from' as const,
      label: texts.outputPort(labelOfPort(brickLayout, port, 'output')),
    })),
    ...Object.entries(view?.inputs ?? {}).map(([port, { accepts, wired, title }]) => ({
      key: `to ${port}`,
      port,
      type: wired ?? accepts[0] ?? 'json',
      direction: 'to' as const,
      label: texts.inputPort(title),
    })),
  ]
  const catalogue = useEditor((state) => state.catalogue)
  const own = graph.nodes.find(({ id }) => id === node)
  const brick = own && findBrick(catalogue, own.brick, own.version)
  const onward = brick && autoWirePorts(brick, view?.outputs ?? {})
  const defaultEnd = ends.find(({ key }) => key === `from ${onward?.values[0] ?? onward?.gate}`)
  const [chosen, setChosen] = useState((defaultEnd ?? ends[0])?.key)
  const end = ends.find(({ key }) => key === chosen)
  const close = () => store.getState().set({ overlay: undefined })
  const candidates = end ? candidatesFor(graph, views, { node, port: end.port }, end.direction) : []
  function choose(other: Candidate) {
    if (!end) return
    const own = { node, port: end.port }
    const state = store.getState()
    const [from, to] = end.direction === 'from' ? [own, other] : [other, own]
    // The dialog closes first, because the wire may open a question.
    close()
    if (drawWire(store, { from, to }) !== 'connect') return
    state.announce(texts.connectedTo(brickLayouts.get(other.node)?.title ?? other.node, other.title))
    toast.ok(texts.done, { id: 'connected' })
  }
  return (
    <Window title={texts.title(brickLayout?.title ?? node)} onClose={close}>
      {ends.length === 0 ? (
        <p className="text-ink-2 text-sm">{texts.noPorts}</p>
      ) : (
        <>
          <Field label={texts.output} reserveError={false}>
            <Select
              value={chosen}
              onValueChange={setChosen}
              options={ends.map(({ key, label, type }) => ({
                value: key,
                label: (
                  <span className="flex items-center gap-2">
                    <TypeGlyph type={type} size={12} />
                    {label}
                  </span>
                ),
                note: type,
              }))}
            />
          </Field>
          <div className="overflow-hidden rounded-3 border border-line">
            <ChooseList
              label={texts.target}
              placeholder={texts.placeholder}
              nothing={texts.nothing}
              choices={candidates.map((one) => ({
                id: `${one.node}.${one.port}`,
                title: `${brickLayouts.get(one.node)?.title ?? one.node}, ${one.title}`,
                note: `${one.node} · ${one.type}`,
                icon: <BrickIcon name={brickLayouts.get(one.node)?.icon} />,
                end: <TypeGlyph type={one.type} size={12} />,
                choose: () => choose(one),
              }))}
            />
          </div>
        </>
      )}
    </Window>
  )
}
