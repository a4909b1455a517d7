'use client'
import type { ComponentType } from 'react'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { TextInput } from '@/app/_ui/controls/text-input'
import { cx } from '../../../_ui/cx'
import type { Json } from '../../edit/config'
import { widgetTexts } from '../../texts/widgets'
import { useFormEnvironment } from '../form-environment'
import { fieldsOf } from '../schema-fields'
import { ContractItem } from './contract'
import { WidgetFrame } from './frame'
import { AddRow, Rows } from './rows'
import { nameOf, shownValue, textOf, type WidgetProps } from './widget'

/** With more choices than this, they are laid out in two columns. */
const MAX_SINGLE_COLUMN = 6

/** A list: checkboxes when its items come from a fixed set, a small form for each record, else lines of text. */
export function ListWidget(props: WidgetProps & { Inner: ComponentType<WidgetProps> }) {
  const { field, onChange, Inner, node } = props
  const { diagnostics, seen } = useFormEnvironment()
  const shown = shownValue(props)
  const items: readonly Json[] = Array.isArray(shown) ? shown : []
  const choices = field.schema.items?.enum
  const title = nameOf(field)
  // Half of the inspector’s width has no room for a price beside a name, so two columns show each note below its choice.
  const hasTwoColumns = choices !== undefined && choices.length > MAX_SINGLE_COLUMN
  if (choices)
    return (
      <WidgetFrame props={props} group hint={widgetTexts.itemsOf(items.length, choices.length)}>
        <div className={cx('grid rounded-2 border border-line bg-field py-0.5', hasTwoColumns && 'grid-cols-2')}>
          {choices.map((choice) => (
            <div key={choice} className={cx('flex min-w-0 px-2.5', hasTwoColumns ? 'flex-col' : 'items-center justify-between gap-2')}>
              <Checkbox
                checked={items.includes(choice)}
                onCheckedChange={(on) => onChange(choices.filter((one) => (one === choice ? on : items.includes(one))))}
                label={field.schema.items?.names?.[choice] ?? formatName(choice)}
              />
              {items.includes(choice) && seen.notes?.[choice] !== undefined && (
                <span
                  className={cx('figures truncate text-2xs text-ink-3', hasTwoColumns ? 'pb-0.5 pl-5.5' : 'min-w-0 flex-1 text-right')}
                  title={seen.notes[choice]}
                >
                  {seen.notes[choice]}
                </span>
              )}
            </div>
          ))}
        </div>
      </WidgetFrame>
    )
  const fields = field.schema.items ? fieldsOf(field.schema.items) : []
  // Empty text is not a valid number, toggle, table or choice, so a new row leaves those fields unset.
  const textFields = fields.filter(
    ({ schema }) => !['integer', 'boolean', 'object'].includes(schema.type ?? '') && (!schema.enum || schema.default !== undefined),
  )
  const blank: Json = fields.length > 0 ? Object.fromEntries(textFields.map(({ name, schema }) => [name, textOf(schema.default)])) : ''
  return (
    <WidgetFrame props={props} group>
      <Rows title={title} items={items} onChange={onChange}>
        {(item, at) =>
          fields.length > 0 ? (
            <div className="rounded-2 border border-line p-2">
              {fields.map((inner) => (
                <Inner
                  key={inner.name}
                  field={inner}
                  node={node}
                  value={typeof item === 'object' && item !== null && !Array.isArray(item) ? item[inner.name] : undefined}
                  error={diagnostics.find(({ path }) => path === `${field.name}.${at}.${inner.name}`)?.message}
                  onChange={(value, sub = []) => onChange(value, [at, inner.name, ...sub])}
                />
              ))}
            </div>
          ) : field.schema.items?.widget === 'contract' ? (
            <ContractItem node={node} label={`${title} ${at + 1}`} value={textOf(item)} onChange={(next) => onChange(next, [at])} />
          ) : (
            <TextInput
              id={undefined}
              data-part="value"
              value={textOf(item)}
              aria-label={`${title} ${at + 1}`}
              onChange={(event) => onChange(event.target.value, [at])}
            />
          )
        }
      </Rows>
      <AddRow title={title} onAdd={() => onChange([...items, blank])} />
    </WidgetFrame>
  )
}

const formatName = (id: string): string =>
  id.length <= 3 ? id.toUpperCase() : id.charAt(0).toUpperCase() + id.slice(1).replaceAll('-', ' ')
