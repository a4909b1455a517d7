'use client'
import { Field } from '@/app/_ui/controls/field'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { type Diagnostic, type Json, type Parameter, type ParameterValues, valueAt } from '@/engine/core'
import { ParameterField } from './parameter-field'
import { isAboutParameter, messagesOf } from './parameter-problems'
import type { ResolvedField } from './resolve-field'

interface ParameterFieldsProps {
  parameters: readonly Parameter[]
  /** One for each parameter; undefined while the bricks are loading. */
  fields: readonly ResolvedField[] | undefined
  /** A parameter’s default is shown where this has no value. */
  values: ParameterValues
  /** From `applyParameters` or `compile`. Those that are about no parameter (see {@link isAboutParameter}) are not shown. */
  diagnostics: readonly Diagnostic[]
  /** Undefined restores the default. */
  onChange: (name: string, value: Json | undefined) => void
}

/** One field for each parameter, with the widget of the setting that it fills. It needs no editor around it. */
export function ParameterFields({ parameters, fields, values, diagnostics, onChange }: ParameterFieldsProps) {
  const problemsOf = (parameter: Parameter) => diagnostics.filter((diagnostic) => isAboutParameter(diagnostic, parameter))
  return (
    <div className="flex flex-col gap-3" aria-busy={!fields}>
      {parameters.map((parameter, at) => (
        <div key={parameter.name} data-field={parameter.name} className="min-w-0">
          {fields?.[at] ? (
            <ParameterField
              resolved={fields[at]}
              value={valueAt(values, [parameter.name])}
              {...messagesOf(problemsOf(parameter))}
              problems={problemsOf(parameter)}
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
