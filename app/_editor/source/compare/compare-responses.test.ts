import { describe, expect, it } from 'vitest'
import { openResponse, proposeSource, type SourceChoices } from '@/engine/workflow/source'
import { compareResponses } from './compare-responses'

function compare(sample: string, text: string, choices: SourceChoices = {}) {
  const { response, confirmed } = proposeSource(sample, choices, { nowMs: 0 })
  if (!response || !confirmed) throw new Error('The sample cannot be confirmed.')
  const { departure, changes, earlierView } = compareResponses(
    { format: response.format, confirmed, sample },
    text,
    openResponse(text).source,
  )
  return { code: departure?.code, after: Object.fromEntries(changes), before: Object.fromEntries(earlierView?.changes ?? []) }
}

const TABLE = 'Wallet,Balance\nHot,10\nCold,7\nTotal,17\n'

describe('comparing a response with the confirmed one', () => {
  it('marks nothing if only the values differ', () => {
    expect(compare(TABLE, 'Wallet,Balance\nHot,1\nCold,7\nTotal,8\n')).toEqual({ code: undefined, after: {}, before: {} })
  })

  it.each([
    ['a renamed field', '{"data":{"price":1}}', '{"data":{"last":1}}', { '$.data.last': 'new' }, { '$.data.price': 'gone' }],
    ['another currency', '{"price":1,"currency":"USD"}', '{"price":1,"currency":"EUR"}', { '$.currency': 'changed' }, {}],
    ['a renamed column', TABLE, TABLE.replace('Balance', 'Amount'), { '$[*].Amount': 'new' }, { '$[*].Balance': 'gone' }],
    ['a renamed row', TABLE, TABLE.replace('Cold', 'Vault'), { '$[1]': 'new' }, { '$[1]': 'gone' }],
    ['a renamed element', '<r><price>1</price></r>', '<r><last>1</last></r>', { '$.r.last': 'new' }, { '$.r.price': 'gone' }],
  ])('marks %s', (_, sample, text, after, before) => {
    expect(compare(sample, text)).toEqual({ code: 'source_changed', after, before })
  })

  it('marks the cell that is empty', () => {
    expect(compare(TABLE, TABLE.replace('7', ''))).toMatchObject({ code: 'value_empty', after: { '$[1].Balance': 'changed' } })
  })
})
