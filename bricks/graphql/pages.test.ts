import { expect, it } from 'vitest'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import graphql from '.'

const items = (length: number) => Array.from({ length }, (_, id) => ({ id }))
const connection = (length: number, hasNextPage: boolean) => ({
  vaults: { nodes: items(length), pageInfo: { hasNextPage, endCursor: 'c2' } },
})
const relay = '{ vaults(first: 2) { nodes { id } pageInfo { hasNextPage } } }'

async function run(query: string, pages: object[], config = {}) {
  const left = [...pages]
  const { http, asked } = fakeHttp(() => ({ body: JSON.stringify({ data: left.shift() }) }))
  const { outputs } = await runBrick(graphql, { config: { query, variables: {}, ...config }, http })
  return { data: outputs.data, lastQuery: JSON.parse(asked.at(-1)?.body ?? '').query }
}

it.each([
  [relay, connection(2, true)],
  ['{ positions { id } }', { positions: items(100) }],
  ['query($n: Int = 1000) { all: positions(first: $n, orderBy: id) { id } }', { all: items(1000) }],
  ['{ users(limit: 200) { id } }', { users: items(100) }],
  ['{ users { id } }', { users: items(1000) }],
  ['{ vaults(first: 50) { nodes { id } } }', { vaults: { nodes: items(50) } }],
  ['{ pools { ticks { id } } }', { pools: [{ ticks: items(100) }] }],
])('refuses a full page of %s', async (query, data) => {
  await expect(run(query, [data])).rejects.toMatchObject({ code: 'graphql_partial_list' })
})

it.each([
  [relay, connection(2, false)],
  [relay.replace('2', '1'), connection(1, true)],
  ['{ vaults(first: 50) { nodes { id } } }', { vaults: { nodes: items(49) } }],
  ['{ swaps(first: 10, orderBy: timestamp) { id } }', { swaps: items(10) }],
  ['{ positions(first: 1000) { id } }', { positions: items(100) }],
])('accepts %s', async (query, data) => {
  expect((await run(query, [data])).data).toEqual(data)
})

it('reads all pages by cursor and by skip', async () => {
  expect(await run(relay, [connection(2, true), connection(1, false)], { partialList: 'all' })).toMatchObject({
    data: { vaults: { nodes: [...items(2), ...items(1)] } },
    lastQuery: expect.stringContaining('vaults(first: 2 after: "c2")'),
  })
  expect(await run('{ positions { id } }', [{ positions: items(100) }, { positions: items(3) }], { partialList: 'all' })).toEqual({
    data: { positions: [...items(100), ...items(3)] },
    lastQuery: '{ positions(skip: 100) { id } }',
  })
})
