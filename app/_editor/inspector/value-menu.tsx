'use client'
import { ChevronDown } from 'lucide-react'
import { useMemo } from 'react'
import { withCustomBricks } from '@/app/_graph/custom-bricks'
import { Button } from '@/app/_ui/controls/button'
import { Menu } from '@/app/_ui/overlays/menu'
import type { PortRef } from '@/engine/core'
import { drawWire } from '../conditions/draw-wire'
import { valueChoices } from '../edit/value-choices'
import { takeField } from '../response/take-field'
import { useFieldChoices } from '../response/use-field-choices'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'

/** Offers the workflow’s values and the fields of its responses for an input, and wires the chosen one. It renders nothing if none fits. */
export function ValueMenu({ node, port, title, label = editorTexts.inspector.chooseValue }: PortRef & { title: string; label?: string }) {
  const store = useEditorStore()
  const views = useEditor((state) => state.compiled.views)
  const choices = useMemo(() => {
    const { history, catalogue } = store.getState()
    return valueChoices(history.present, views, withCustomBricks(catalogue, history.present), { node, port })
  }, [store, views, node, port])
  const fields = useFieldChoices({ node, port })
  if (choices.length === 0 && fields.length === 0) return null
  return (
    <Menu
      label={label}
      className="max-h-80 overflow-y-auto"
      trigger={
        <Button data-field-action="" aria-description={title} className="shrink-0">
          {label}
          <ChevronDown size={13} aria-hidden="true" />
        </Button>
      }
      entries={[
        ...choices.map(({ from, name, brick }) => ({
          id: `${from.node}.${from.port}`,
          label: name,
          note: name.startsWith(brick) ? undefined : brick,
          onSelect: () => drawWire(store, { from, to: { node, port } }),
        })),
        ...fields.map(({ field, path, value }) => ({
          id: `${field.node}:${path}`,
          label: path,
          note: <span className="block truncate">{value}</span>,
          onSelect: () => takeField(store, field, { brick: node, port }),
        })),
      ]}
    />
  )
}
