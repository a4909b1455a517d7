import { graphOf, payListSettings } from '../../compile/safe-calls.fixture'
import type { Graph } from '../../graph/graph'

export const LIST_URL = 'https://books.example/payouts'
export const PAYEE = `0x${'a1'.repeat(20)}`

/** A file with the ids inv-1, inv-2 and so on, whose rows end with these texts. */
export const csvOf = (ends: readonly string[], header = 'id,to,amount'): string => {
  const delimiter = header.includes(';') ? ';' : ','
  return `${[header, ...ends.map((end, at) => [`inv-${at + 1}`, PAYEE, end].join(delimiter))].join('\n')}\n`
}

/** A workflow whose brick `pay` pays the unconfirmed list that the brick `read` takes from a response. */
export const listGraph = (format: 'csv' | 'json', reader: Record<string, unknown> = {}, settings: Record<string, unknown> = {}): Graph =>
  graphOf(
    {
      start: ['manual@1'],
      fetch: ['http-fetch@7', { url: LIST_URL, ...(format === 'csv' && { expect: 'text' }) }],
      read: format === 'csv' ? ['csv@6', reader] : ['json-select@7', { path: '$.payouts', as: 'json', ...reader }],
      agree: ['identical@1'],
      pay: ['safe-calls@3', { ...payListSettings(), ...settings }],
    },
    [
      'start.run > fetch.run',
      format === 'csv' ? 'fetch.text > read.value' : 'fetch.body > read.json',
      'read.value > agree.value',
      'agree.value > pay.items',
    ],
  )
