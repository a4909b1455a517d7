import type { Graph } from '../graph/graph'
import { graphOf, payListSettings } from './safe-calls.fixture'

/** A brick on the way of a list, with the input at which the list arrives. */
export type ListStep = [brick: string, settings: Record<string, unknown>, input: string]

export const selectRows = (path: string, settings = {}): ListStep => ['json-select@7', { path, as: 'json', ...settings }, 'json']
export const csvRows = (settings = {}): ListStep => ['csv@6', settings, 'value']
export const SCRIPT: ListStep = ['script@3', { code: 'return inputs.rows', inputs: { rows: 'json' }, output: 'json' }, 'rows']
export const FILTERED = selectRows('$.rows[?@.status == "due"]', { take: 'all' })

/** A manual workflow that pays a fetched list after these bricks, and sends the payment’s summary. */
export function listThrough(steps: readonly ListStep[], settings = {}, message = '{{summary}}'): Graph {
  const isText = steps[0]?.[0].startsWith('csv')
  const outputs = [isText ? 'fetch.text' : 'fetch.body', ...steps.map((_, at) => `step${at}.value`)]
  return graphOf(
    {
      start: ['manual@1'],
      fetch: ['http-fetch@7', { url: 'https://books.example/list', expect: isText ? 'text' : 'json' }],
      ...Object.fromEntries(steps.map(([brick, config], at) => [`step${at}`, [brick, config]])),
      agree: ['identical@1'],
      pay: ['safe-calls@3', { ...payListSettings(), ...settings }],
      tell: ['notify@7', { url: 'https://chat.example/hook', message }],
    },
    [
      'start.run > fetch.run',
      ...steps.map(([, , input], at) => `${outputs[at]} > step${at}.${input}`),
      `${outputs.at(-1)} > agree.value`,
      'agree.value > pay.items',
      'pay.summary > tell.summary',
    ],
  )
}
