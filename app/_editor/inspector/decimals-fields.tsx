'use client'
import type { Brick } from '@/bricks/kit'
import { type GraphNode, valueAt } from '@/engine/core'
import type { Json } from '../edit/config'
import { useEditor } from '../state/context'
import { scalableIntegers } from '../state/open-decimals'
import type { Problem } from '../state/problems'
import { editorTexts } from '../texts'
import { fieldMessages } from './field-messages'
import { ProblemFixes } from './fix-buttons'
import type { FormField } from './schema-fields'
import { NumberWidget } from './widgets/number'
import type { WidgetProps } from './widgets/widget'

const texts = editorTexts.inspector.decimals

/** A key of the setting. It has no port if it is only stored, as after its parameter was renamed. */
interface Entry {
  path: string
  port?: string
}

const keysOf = (value: Json | undefined): string[] => (typeof value === 'object' && value !== null ? Object.keys(value) : [])

/** Returns the keys that get a field: the integers that the brick can scale, and then whatever else is stored. */
export function useDecimalsEntries(node: GraphNode, brick: Brick): Entry[] {
  const view = useEditor((state) => state.compiled.views[node.id])
  const setting = brick.editor?.decimals?.setting
  if (setting === undefined) return []
  const integers = scalableIntegers(brick, node, view)
  const others = keysOf(node.config[setting]).filter((key) => integers.every(({ path }) => path !== key))
  return [...integers, ...others.map((path) => ({ path }))]
}

interface DecimalsFieldsProps extends Pick<WidgetProps, 'field' | 'node' | 'action' | 'onChange'> {
  entries: readonly Entry[]
  problems: readonly Problem[]
}

/** A number field for the decimals of each entry. An emptied field removes its entry. */
export function DecimalsFields({ field, node, action, entries, problems, onChange }: DecimalsFieldsProps) {
  const stored = node.config[field.name]
  const pathOf = ({ path }: Entry) => `${field.name}.${path}`
  const entryOf = ({ path, port }: Problem) =>
    entries.find((entry) => pathOf(entry) === path) ?? entries.find((entry) => entry.port === port) ?? entries[0]
  function change(path: string, value: Json | undefined) {
    const isLastEntry = keysOf(stored).every((key) => key === path)
    if (value === undefined && isLastEntry) onChange(undefined)
    else onChange(value, [path])
  }
  return entries.map((entry, index) => {
    const own = problems.filter((problem) => entryOf(problem) === entry)
    const description = index === entries.length - 1 ? texts.help : undefined
    const numberField: FormField = {
      name: entry.path,
      widget: 'number',
      schema: { type: 'integer', title: texts.of(entry.path), description },
    }
    return (
      <div key={entry.path} data-field={pathOf(entry)} className="[overflow-wrap:anywhere]">
        <NumberWidget
          field={numberField}
          node={node}
          value={valueAt(node.config, [field.name, entry.path])}
          action={index === 0 ? action : undefined}
          {...fieldMessages(own)}
          below={<ProblemFixes diagnostics={own} className="my-1" />}
          onChange={(value) => change(entry.path, value)}
        />
      </div>
    )
  })
}
