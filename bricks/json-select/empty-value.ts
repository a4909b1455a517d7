import * as z from 'zod'
import { type Brick, type ExecuteContext, Fault } from '../kit'
import { fieldName } from '../kit/confirmed/describe'
import type { Confirmed } from '../kit/confirmed/schema'

const mayBeEmpty = z.boolean().optional().meta({
  title: 'May be empty',
  widget: 'toggle',
  description: 'For a confirmed field that is filled in later. While it is empty, the value is null and the run does not fail.',
})

type Config = { confirmed?: Confirmed; mayBeEmpty?: boolean }

const asOptional = (type: string): string => (type.endsWith('?') ? type : `${type}?`)

/** Adds the setting `mayBeEmpty`, with which a confirmed field that is null or empty gives null instead of a fault. */
export function withEmptyValues(brick: Brick): Brick {
  const schema: z.ZodObject = brick.config
  return {
    ...brick,
    config: schema.extend({ mayBeEmpty }),
    settingConditions: { ...brick.settingConditions, mayBeEmpty: { mayBeEmpty: ['true', 'false'] } },
    outputs(context) {
      const outputs = typeof brick.outputs === 'function' ? brick.outputs(context) : brick.outputs
      const config: Config = context.config
      if (!config.mayBeEmpty) return outputs
      return Object.fromEntries(Object.entries(outputs).map(([port, type]) => [port, asOptional(type)]))
    },
    check(context) {
      const { confirmed, mayBeEmpty }: Config = context.config
      if (!mayBeEmpty || (confirmed && confirmed.rows?.take !== 'all')) return brick.check?.(context) ?? []
      const message = 'This applies only to a confirmed source that reads one value. Turn it off.'
      return [{ code: 'bad_confirmation', path: 'mayBeEmpty', message }]
    },
    execute(context: ExecuteContext<Config, never>) {
      const { confirmed, mayBeEmpty } = context.config
      try {
        return brick.execute?.(context) ?? {}
      } catch (error) {
        const isEmpty = error instanceof Fault && error.code === 'value_empty'
        if (!isEmpty || !mayBeEmpty || !confirmed) throw error
        context.explain(`${fieldName(confirmed.value.path)} is still empty.`)
        return { value: null, ...(confirmed.time && { time: null }) }
      }
    },
  }
}
