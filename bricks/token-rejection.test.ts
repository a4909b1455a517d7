import { expect, it } from 'vitest'
import graphql from './graphql'
import httpFetch from './http-fetch'
import httpSend from './http-send'
import { fakeHttp, runBrick } from './kit/run-brick.fixture'
import notify from './notify'
import sources from './sources'

const url = 'https://api.example.com/'
const OAUTH = { url, auth: 'oauth2', tokenUrl: 'https://auth.example.com/', clientId: 'fund', authValue: '{secret:CLIENT}' }
const confirmed = { value: { path: '$.data.nav', as: 'decimal' } }

async function rulesSentBy(brick, config) {
  const sent = []
  const { http } = fakeHttp((request) => {
    sent.push(request)
    return { body: '{"data":{"nav":1}}' }
  })
  const context = {
    config: brick.config.parse(config),
    inputs: {},
    host: { http },
    deployment: 'd',
    run: 'r',
    idempotencyKey: 'key',
    nowMs: 0,
  }
  await (brick.effect ? brick.effect.perform(context) : runBrick(brick, { config, http }))
  return sent[0].errorRules
}

it.each([
  [httpFetch.id, httpFetch, OAUTH],
  [graphql.id, graphql, { ...OAUTH, query: '{ nav }' }],
  [httpSend.id, httpSend, OAUTH],
  [notify.id, notify, { ...OAUTH, channel: 'webhook', message: 'Hello' }],
  [sources.id, sources, { sources: [{ name: 'API', request: OAUTH, confirmed }] }],
])('%s has a token replaced after an error in the body', async (_, brick, config) => {
  expect(await rulesSentBy(brick, config)).toMatchObject({ findsErrors: true })
})
