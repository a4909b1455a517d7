import { expect, test } from 'vitest'
import { bricks, dryRun, workflow } from '../index'

function reading(version: 'v3' | 'v4') {
  const flow = workflow('Read')
  const { run } = flow.add('trigger', bricks.manual.v1())
  const { block } = flow.add('read', bricks.evmRead[version]({ chain: 'eip155:1' }, { run }))
  flow.add('agree', bricks.identical.v1({}, { value: block }))
  return flow
}

test('the replies and the recording of an RPC node also serve a read that follows the chain’s finality', async () => {
  const replies = { 'chain:eip155:1': { json: { result: { number: '0x7', hash: `0x${'ab'.repeat(32)}`, timestamp: '0x1' } } } }
  const { recording } = await dryRun(reading('v3'), { replies, committee: 1 })
  for (const sources of [{ replies }, { recording }])
    expect((await dryRun(reading('v4'), { ...sources, committee: 1 })).steps.read.outputs).toMatchObject({ block: '7' })
})

test.each([
  ['https://example.com/^GSPC', 'https://example.com/^GSPC'],
  ['https://example.com/^GSPC', 'https://example.com/%5EGSPC'],
  ['https://example.com/^GSPC?range=1d', 'https://example.com/^GSPC'],
  ['https://Example.com:443/zürich?q=ü', 'https://Example.com:443/zürich?q=ü'],
])('a request for %s gets the reply under %s', async (url, key) => {
  const flow = workflow('Index')
  flow.add('api', bricks.httpFetch.v5({ url }, { run: flow.add('trigger', bricks.manual.v1()).run }))
  const replies = {
    'not a URL': { status: 404 },
    'https://example.com/^GSPC?range=5d': { status: 404 },
    [key]: { json: { price: '6000' } },
  }
  expect((await dryRun(flow, { replies, committee: 1 })).steps.api.outputs).toMatchObject({ body: { price: '6000' } })
})
