'use client'
import { useMemo, useState } from 'react'
import { Fault, isLosslessNumber, type Json } from '@/bricks/kit'
import { openResponse } from '@/engine/workflow/source'
import { FieldList, type Picking } from '../inspector/data/field-row'
import type { ValueLocation } from '../inspector/value-location'
import { Notice } from '../source/notice'
import { useEditorStore } from '../state/context'
import type { ResponseField } from './response-field'
import { responseTexts as texts } from './texts'
import { useFieldPicking } from './use-field-picking'

/** The fields of a JSON, CSV or XML document. A click on one makes it a value. */
export function DocumentFields({ title, origin, ...document }: Omit<ResponseField, 'location'> & { title: string; origin?: string }) {
  const store = useEditorStore()
  const tree = useMemo(() => openTree(document.text), [document.text])
  const [picked, setPicked] = useState<ValueLocation>()
  const picking: Picking = { picked, pick: setPicked, ...useFieldPicking(({ path }) => ({ ...document, location: path })) }
  if (tree instanceof Fault)
    return (
      <Notice tone="warn">
        {tree.message} {tree.remedy}
      </Notice>
    )
  return (
    <section aria-label={title} className="rounded-2 border border-line bg-field">
      <header className="border-line border-b px-2.5 py-1.5">
        <div className="flex items-baseline justify-between gap-2">
          <h3 className="font-strong text-xs">{title}</h3>
          <span className="text-2xs text-ink-3">{origin}</span>
        </div>
        {!store.getState().readOnly && <p className="text-2xs text-ink-2">{texts.pick}</p>}
      </header>
      <div className="max-h-[60dvh] overflow-y-auto p-1">
        <FieldList valueLocation={{ side: 'out', port: document.ports.json, path: [] }} value={tree} picking={picking} />
      </div>
    </section>
  )
}

function openTree(text: string): Json | Fault {
  try {
    return withPlainNumbers(openResponse(text, {}, { nowMs: Date.now() }).source.tree)
  } catch (error) {
    if (error instanceof Fault) return error
    throw error
  }
}

/** A number with more digits than a double holds is an object, which would be shown as a branch. */
function withPlainNumbers(value: Json): Json {
  if (isLosslessNumber(value)) return value.toString()
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(withPlainNumbers)
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withPlainNumbers(item)]))
}
