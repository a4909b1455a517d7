import type { DataTraits } from '../definition/data'
import type { FilterField } from './filters'

/** What is needed to follow a list’s rows through a brick. Both a graph that is being compiled and a bundle provide it. */
export interface RowStep {
  node: { id: string }
  brick: { kind: string; loop?: unknown; flow?: { checksAge?: unknown }; data?: DataTraits<Record<string, unknown>> }
  config?: Record<string, unknown>
  from: Readonly<Record<string, { node: string }>>
}

/** A new value for one setting of a brick. */
export interface SettingFix {
  kind: 'set-config'
  title: string
  node: string
  path: string
  value: string | string[]
}

/** A diagnostic about the filter of the brick `node`. */
export interface FilterWarning {
  severity: 'warning'
  code: string
  node: string
  path: string
  message: string
  fix?: SettingFix
  choices?: SettingFix[]
}

/** Returns the fields whose absence lets an item pass a brick’s filter. */
export function filterFieldsIn({ node, brick, config }: RowStep): FilterField[] {
  const filter = config && brick.data?.itemFilter?.(config)
  return filter ? filter.absent.map((field) => ({ ...field, node: node.id, text: filter.text })) : []
}

/** Returns those fields that a list’s payer can look for in its rows, because every brick since the filter has kept the rows whole. */
export function traceFilterFields(payer: RowStep, steps: readonly RowStep[]): FilterField[] {
  const port = payer.config && payer.brick.data?.payList?.(payer.config)?.port
  const sourceOf = ({ from }: RowStep, input: string) => steps.filter(({ node }) => node.id === from[input]?.node)
  const passed = new Set(port === undefined ? [] : sourceOf(payer, port))
  for (const step of passed) {
    const { kind, loop, flow, data } = step.brick
    const keepsRows = kind === 'agree' || (kind === 'flow' && !loop) || flow?.checksAge || (step.config && data?.keepsItems?.(step.config))
    if (keepsRows) for (const source of sourceOf(step, 'value')) passed.add(source)
  }
  return [...passed].flatMap(filterFieldsIn).filter(({ keys }) => keys)
}
