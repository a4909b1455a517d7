import { describe, expect, it } from 'vitest'
import { type PortValues, parseLossless } from '../kit'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import httpFetch from '.'

const url = 'https://api.example.com/swap'
const AMOUNT = '1500000000000000000000'
const numbers = parseLossless(`{"amount": ${AMOUNT}, "fee": 0.00000025}`)

async function send(config: Record<string, unknown>, inputs: PortValues, bodies = ['{}']) {
  const { http, asked } = fakeHttp(() => ({ body: bodies[asked.length - 1] ?? '' }))
  const { reasons } = await runBrick(httpFetch, { config: { url, ...config }, inputs, http })
  return { asked, first: asked[0], reasons }
}

describe('a number', () => {
  it('keeps its digits in the query, the headers and the body', async () => {
    const { first, reasons } = await send({ method: 'POST' }, { query: numbers, headers: numbers, body: numbers })
    expect(first).toMatchObject({
      url: `${url}?amount=${AMOUNT}&fee=0.00000025`,
      headers: { amount: AMOUNT, fee: '0.00000025' },
      body: `{"amount":${AMOUNT},"fee":0.00000025}`,
    })
    expect(reasons).toEqual([])
    const form = await send({ method: 'POST', bodyAs: 'form' }, { body: numbers })
    expect(form.first?.body).toBe(`amount=${AMOUNT}&fee=0.00000025`)
  })

  const paged = { method: 'POST', pages: 'cursor', itemsPath: '$.items', nextPath: '$.next', pageParam: 'after', pageIn: 'body' }
  const pagedBody = { ...paged, body: `{"min":${AMOUNT}}` }
  const pages = [`{"items":[1],"next":${AMOUNT}}`, '{"items":[2],"next":null}']

  it('keeps its digits as a cursor, and in the body of a later page', async () => {
    const { asked } = await send(pagedBody, {}, pages)
    expect(asked[1]?.body).toBe(`{"min":${AMOUNT},"after":"${AMOUNT}"}`)
  })
})

describe('a list', () => {
  it('repeats its key in place of the same key in the URL', async () => {
    const { first } = await send({ url: `${url}?ids[]=x&vs=usd&ids[]=y` }, { query: { 'ids[]': ['a', 1.5e21] } })
    expect(first?.url).toBe(`${url}?ids%5B%5D=a&ids%5B%5D=${AMOUNT}&vs=usd`)
  })

  it('stays repeated on every page, in a form, and beside a key in the query', async () => {
    const paged = { method: 'POST', bodyAs: 'form', pages: 'number', auth: 'query', authName: 'key', authValue: '{secret:KEY}' }
    const inputs = { query: { id: ['a', 'b'] }, body: { n: [1, 2] } }
    const inQuery = await send(paged, inputs, ['[1]', '[]'])
    expect(inQuery.asked[1]).toMatchObject({ url: `${url}?id=a&id=b&key=%7Bsecret%3AKEY%7D&page=2`, body: 'n=1&n=2' })
    const inBody = await send({ ...paged, pageIn: 'body' }, inputs, ['[1]', '[]'])
    expect(inBody.asked[1]?.body).toBe('n=1&n=2&page=2')
  })

  it('leaves out its key with a warning if it is empty', async () => {
    expect(await send({}, { query: { ids: [] } })).toMatchObject({
      first: { url },
      reasons: [expect.stringMatching(/^Warning: .*“ids”/)],
    })
  })

  it('is refused with an item that is no text, or that names a secret, and in headers', async () => {
    await expect(send({}, { query: { ids: ['a', null] } })).rejects.toThrow('“ids[1]” is neither text nor a number')
    await expect(send({}, { query: { ids: ['{secret:KEY}'] } })).rejects.toThrow('names a secret')
    await expect(send({}, { headers: { ids: ['a'] } })).rejects.toThrow('“ids” is neither')
  })
})

it('reads its fallback as typed text', async () => {
  const config = { url, retries: 0, onFailure: 'value', fallback: '{price: 0,}' }
  expect(httpFetch.check?.({ config: httpFetch.config.parse(config), inputs: {} })).toEqual([])
  expect((await runBrick(httpFetch, { config, http: fakeHttp(() => ({ status: 500 })).http })).outputs).toEqual({ body: { price: 0 } })
})
