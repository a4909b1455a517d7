import { describe, expect, test } from 'vitest'
import { type PortValues, parseLossless } from '../kit'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import brick from '.'

async function send(config: object, inputs: PortValues, status = 200) {
  const { http, asked } = fakeHttp(() => ({ status }))
  const context = { inputs, host: { http }, deployment: '0x01', run: '0x02', idempotencyKey: 'key', nowMs: 0 } as const
  await brick.effect?.perform({ ...context, config: brick.config.parse(config) })
  return asked[0]
}

test('JSON keeps every digit, and no secret is put into a body', async () => {
  const body = '{"a":12345678901234567890.5,"b":"{secret:KEY}"}'
  expect(await send({ method: 'PUT' }, { body: parseLossless(body) })).toMatchObject({ method: 'PUT', body, rawBody: true })
})

test('a record becomes a form where a header says so, and without a body there is no type', async () => {
  const headers = { 'Content-Type': 'application/x-www-form-urlencoded' }
  expect(await send({ headers }, { body: { to: 'a&b', n: 1 } })).toHaveProperty('body', 'n=1&to=a%26b')
  expect(await send({ method: 'DELETE' }, {})).toHaveProperty('headers', { 'idempotency-key': 'key' })
})

test('broken JSON shows in a dry run, which sends nothing, and a refusal is a failure', async () => {
  await expect(runBrick(brick, { inputs: { body: '{"a": "say "hi""}' } })).rejects.toThrow('is not valid JSON')
  expect((await runBrick(brick, { inputs: { body: '{}' } })).reasons).toEqual(['POST to api.example.com, once it is agreed: {}'])
  await expect(send({}, {}, 503)).rejects.toMatchObject({ retry: true })
})

describe('a 200 response with a field named error', () => {
  async function perform(ignoreBodyErrors: string[], settings = {}, status = 200) {
    const { http } = fakeHttp(() => ({ status, body: '{"id":7,"error":"sensor 2 hit its rate limit"}' }))
    const context = { inputs: {}, host: { http }, deployment: '0x01', run: '0x02', idempotencyKey: 'key', nowMs: 0 } as const
    return brick.effect?.perform({ ...context, ignoreBodyErrors, config: brick.config.parse(settings) })
  }

  const following = { followInstallation: true }

  test('fails if the installation that it follows does not list the host, which the remedy names', async () => {
    await expect(perform(['example.com', 'api.example.com:8443'], following)).rejects.toMatchObject({
      code: 'receiver_refused',
      remedy: expect.stringContaining('add api.example.com to PHAT_IGNORE_BODY_ERRORS'),
    })
  })

  test.each(['api.example.com', 'api.example.com:443', '*'])(
    'counts as sent if the installation that it follows lists %s',
    async (host) => {
      expect(await perform([host], following)).toMatch(/^Sent to .* was ignored: .*sensor 2/)
      await expect(perform([host], following, 503)).rejects.toMatchObject({ code: 'http_server' })
    },
  )

  test('follows only the brick’s own setting by default', async () => {
    await expect(perform(['*'])).rejects.toMatchObject({ remedy: expect.stringContaining('“Ignore errors in the response body”') })
    expect(await perform([], { ignoreBodyErrors: true })).toMatch(/^Sent to/)
  })
})
