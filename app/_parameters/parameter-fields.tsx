'use client'
import { useMemo } from 'react'
import { applyParameters, type Catalogue, type Diagnostic, type Graph, type Json, type ParameterValues, valueAt } from '@/engine/core'
import { Field } from '../_ui/field'
import { Skeleton } from '../_ui/skeleton'
import { ParameterField } from './parameter-field'
import { isAboutParameter, messagesOf } from './parameter-problems'
import { resolveField } from './resolve-field'

interface ParameterFieldsProps {
  /** Its parameters’ defaults are shown where `values` has none. */
  graph: Graph
  /** Undefined while the graph’s bricks are loading. */
  catalogue: Catalogue | undefined
  values: ParameterValues
  /** From `applyParameters` or `compile`. Those that are about no parameter (see {@link isAboutParameter}) are not shown. */
  diagnostics: readonly Diagnostic[]
  /** Undefined restores the default. */
  onChange: (name: string, value: Json | undefined) => void
}

/** One field for each parameter of a graph, with the widget of the setting that it fills. It needs no editor around it. */
export function ParameterFields({ graph, catalogue, values, diagnostics, onChange }: ParameterFieldsProps) {
  // A widget may read other settings of its brick, such as the chain of a contract, and these may be parameters too.
  const filled = useMemo(() => {
    const result = applyParameters(graph, values)
    return result.ok ? result.graph : graph
  }, [graph, values])
  return (
    <div className="flex flex-col gap-2" aria-busy={!catalogue}>
      {graph.meta.parameters?.map((parameter) => (
        <div key={parameter.name} data-field={parameter.name} className="min-w-0">
          {catalogue ? (
            <ParameterField
              resolved={resolveField(filled, catalogue, parameter)}
              value={valueAt(values, [parameter.name])}
              {...messagesOf(diagnostics.filter((diagnostic) => isAboutParameter(diagnostic, parameter)))}
              onChange={(value) => onChange(parameter.name, value)}
            />
          ) : (
            <Field label={parameter.label} help={parameter.help}>
              <Skeleton className="h-control" />
            </Field>
          )}
        </div>
      ))}
    </div>
  )
}
