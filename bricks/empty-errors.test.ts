import { describe, expect, it } from 'vitest'
import graphql from './graphql'
import httpFetch from './http-fetch'
import httpSend from './http-send'
import type { Brick } from './kit'
import { fakeHttp, runBrick } from './kit/run-brick.fixture'
import notify from './notify'

const url = 'https://api.example.com/rates'
const data = [{ rate: '148.5' }]

describe.each<[string, Brick, Record<string, unknown>]>([
  ['the automatic check', httpFetch, { url }],
  ['“Error path”', httpFetch, { url, errorField: '$.errors', errorBody: 'accept' }],
  ['a page', httpFetch, { url, pages: 'number', firstPage: 1, itemsPath: '$.data', maxPages: 1, morePages: 'stop' }],
  ['GraphQL', graphql, { url, query: '{ rates { rate } }' }],
])('%s', (_, brick, config) => {
  const run = (body: object) => runBrick(brick, { config, http: fakeHttp(() => ({ body: JSON.stringify(body) })).http })
  const code = brick === graphql ? 'graphql_errors' : 'http_error_body'

  it.each([{ validation: null }, { token: [] }, { code: 0, message: '' }, { fields: [{ name: false }, {}] }])(
    'accepts the errors %j',
    async (errors) => {
      expect(JSON.stringify((await run({ errors, data })).outputs)).toContain('148.5')
    },
  )

  it.each([{ token: ['is invalid'] }, { code: 0, message: 'Bad key' }, { validation: null, rate: { limited: true } }, { code: -1 }])(
    'refuses the errors %j',
    async (errors) => {
      await expect(run({ errors, data })).rejects.toMatchObject({ code })
    },
  )
})

it.each([
  { errors: { token: [] } },
  { error: { code: 0 }, data: null },
  [{ jsonrpc: '2.0', id: 1, error: { code: 0, message: '' } }],
  { errors: { validation: null }, success: false, data },
  { errors: { validation: null }, error: 'Bad key', data },
])('refuses %j, which has no data or reports an error elsewhere', async (body) => {
  const { http } = fakeHttp(() => ({ body: JSON.stringify(body) }))
  await expect(runBrick(httpFetch, { config: { url }, http })).rejects.toMatchObject({ code: 'http_error_body' })
})

it.each<[string, Brick, Record<string, unknown>]>([
  ['HTTP send', httpSend, { url }],
  ['Notify', notify, { channel: 'webhook', url, message: 'Done' }],
])('%s counts a message as sent despite an empty error field', async (_, brick, config) => {
  async function send(errors: object) {
    const { http } = fakeHttp(() => ({ body: JSON.stringify({ errors, id: 7 }) }))
    const context = { inputs: {}, host: { http }, deployment: '0x01', run: '0x02', idempotencyKey: 'key', nowMs: 0 } as const
    return brick.effect?.perform({ ...context, config: brick.config.parse(config) })
  }
  expect(await send({ validation: null })).toContain('Sent to')
  await expect(send({ validation: 'No text' })).rejects.toThrow('reported an error')
})
