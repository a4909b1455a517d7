import { expect, it } from 'vitest'
import { confirmedSchema } from '@/bricks/kit/confirmed/schema'
import { proposeField } from '@/engine/workflow/source'
import { addValue } from '../../response/add-value'
import { summariseGraph } from '../summary'
import { builderOf } from './builder.fixture'

const RESPONSE = JSON.stringify({ status: 'ok', order: { id: 7, product: 'Lamp', currency: 'USD', total: '820.00' } })

function withResponse() {
  const builder = builderOf().add('http-fetch', { url: 'https://api.example.com/' })
  function click(...location: string[]) {
    const { source, textAs } = proposeField(RESPONSE, location, 0)
    if (!source) throw new Error('The field raises a question.')
    const field = { node: 'http-fetch', ports: { json: 'body' }, text: RESPONSE, location }
    const { graph, value } = addValue(builder.graph(), builder.state().catalogue, field, { source, textAs })
    builder.state().add({ graph, selection: [value.node] })
    return builder
  }
  const checksOf = (name: string) =>
    Object.keys(confirmedSchema.parse(builder.graph().nodes.find((node) => node.name === name)?.config.confirmed).checks ?? {}).sort()
  return { click, checksOf }
}

it('keeps the check for an error reply and the measure of a tested number, and no measure of an id that is clicked later', () => {
  const { click, checksOf } = withResponse()
  const builder = click('order', 'total')
  expect(checksOf('total')).toEqual(['$.order.currency', '$.order.product', '$.status'])
  builder.add('condition', { right: '500' })
  click('order', 'id')
  expect([checksOf('total'), checksOf('order.id')]).toEqual([['$.order.currency', '$.status'], ['$.status']])
})

it('removes the check of a status that is tested itself', () => {
  const { click, checksOf } = withResponse()
  click('order', 'total')
  click('status').add('condition', { operator: 'eq', right: 'paid' })
  expect(checksOf('total')).toEqual(['$.order.currency'])
})

it('keeps the checks of a feed’s value, except that of a tested field', () => {
  const { click, checksOf } = withResponse()
  click('order', 'total').add('feed-write')
  click('order', 'currency').add('condition', { operator: 'eq', right: 'EUR' })
  expect(checksOf('total')).toEqual(['$.order.product', '$.status'])
})

it('names the tested and the passed values in words', () => {
  const { click } = withResponse()
  click('order', 'id')
  click('order', 'total')
  const builder = click('status')
    .add('condition', { operator: 'eq', right: 'paid' })
    .add('contract-write', { signature: 'record(uint256 invoice, uint256 amount)', decimalsOf: { invoice: 0, amount: 6 } })
    .wire('json-select.value', 'contract-write.invoice')
    .wire('json-select-2.value', 'contract-write.amount')
  const { catalogue, compiled } = builder.state()
  expect(summariseGraph(builder.graph(), catalogue, compiled, 7).at(-1)).toMatch(
    /^If status equals paid, they call record on your contract with order\.id as invoice and total as amount/,
  )
})
