'use client'
import { RotateCcw } from 'lucide-react'
import type { ReactNode } from 'react'
import { Field } from '@/app/_ui/controls/field'
import { widgetTexts } from '../../texts/widgets'
import { formatDefault } from './format-default'
import { nameOf, type WidgetProps } from './widget'

/** The frame around every widget: its label, help and errors, and a reset button once the value differs from the default. */
export function WidgetFrame({
  props: { field, value, error, warning, step, below, action, onChange },
  hint,
  help,
  group = false,
  children,
}: {
  props: WidgetProps
  hint?: ReactNode
  /** Replaces the field’s own description. */
  help?: ReactNode
  group?: boolean
  children: ReactNode
}) {
  const title = nameOf(field)
  const defaultValue = field.schema.default
  const changed =
    value !== undefined && value !== null && defaultValue !== undefined && JSON.stringify(value) !== JSON.stringify(defaultValue)
  return (
    <>
      <Field
        label={title}
        help={help ?? field.schema.description}
        error={error}
        warning={warning}
        step={step}
        group={group}
        hint={
          hint === undefined && !changed && !action ? undefined : (
            <span className="flex items-baseline gap-1.5">
              {hint}
              {changed && (
                <button
                  type="button"
                  title={widgetTexts.reset(title, formatDefault(field))}
                  aria-label={widgetTexts.reset(title, formatDefault(field))}
                  onClick={() => onChange(undefined)}
                  className="-my-1.5 -mr-1.5 flex size-control-sm items-center justify-center self-center rounded-2 pointer-coarse:my-0 text-ink-3 hover:bg-hover hover:text-ink"
                >
                  <RotateCcw size={11} aria-hidden="true" />
                </button>
              )}
              {action}
            </span>
          )
        }
      >
        {children}
      </Field>
      {below}
    </>
  )
}
