import { afterAll, beforeAll, expect, it } from 'vitest'
import type { DraftResponse } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { readTemplates } from '@/engine/cli/draft-templates'
import { emptyGraph } from '@/engine/core'
import { readTemplateFiles } from '../templates/template-files'
import { ask, useTestDatabase } from '../test-api'

const { makeDraft: POST } = handlers

let database: Awaited<ReturnType<typeof useTestDatabase>>
beforeAll(async () => {
  database = await useTestDatabase()
})
afterAll(() => database.drop())

const draft = (body: unknown) => ask<DraftResponse>(POST, { method: 'POST', body })

it('drafts a sentence with its answers', async () => {
  const { body } = await draft({ text: 'ETH/USD every hour, write when it moves 0.5 %', answers: { market: 'demo' } })
  expect(body.chips).toContainEqual(expect.objectContaining({ id: 'market', by: 'answer' }))
  expect(body.graph?.nodes.map(({ brick }) => brick)).toContain('price-oracle')
})

it('guards a source whose response it is given, and reports the status of another', async () => {
  const [a, b] = ['https://a.example.com/p', 'https://b.example.com/p']
  const responses = { [a]: { body: '{"price":100}' }, [b]: { status: 401, body: '{"price":0}' } }
  const { body } = await draft({ text: `write $.price from ${a} and ${b} hourly`, responses })
  expect(body).toMatchObject({
    sources: [{ state: 'proposed' }, { state: 'unconfirmed' }],
    questions: [{ problem: expect.stringContaining('401') }],
  })
  expect(body.graph?.nodes.filter(({ brick }) => brick === 'sources' || brick === 'jump-limit')).toMatchObject([
    { config: { sources: [{ guards: { positive: true } }, {}] } },
    { config: { expectedMin: '20', expectedMax: '500' } },
  ])
})

it('offers the nearest templates when no shape fits', async () => {
  const { body } = await draft({ text: 'who won the soccer game' })
  expect(body).toMatchObject({ graph: null, templates: [{ slug: 'sports-result' }, {}, {}] })
})

it('searches the same templates as the command line', async () => {
  const templates = await readTemplateFiles()
  expect(templates).toMatchObject(await readTemplates('public/templates'))
})

it('gives a job back without its key', async () => {
  const key = 'k3y9f8e7d6c5b4a39281'
  const tasks = [{ httpTask: { url: `https://api.example/p?apikey=${key}` } }, { jsonParseTask: { path: '$.p' } }]
  const { body } = await draft({ text: JSON.stringify({ tasks }) })
  expect(body).toMatchObject({ from: 'switchboard', removed: [{ secret: expect.any(String) }] })
  expect(JSON.stringify(body)).not.toContain(key)
})

it.each([
  [{ text: ' ' }, 'bad_request'],
  [{ text: JSON.stringify(emptyGraph()) }, 'bad_request'],
  [{ text: '{"ETH/USD":"every hour"}' }, 'not_a_job'],
  [{ text: 'ETH/USD every hour', fileName: 'Cargo.toml' }, 'not_a_job'],
  [{ text: '{"tasks":[{"httpTask":' }, 'bad_job'],
])('refuses %j', async (body, code) => {
  expect(await draft(body)).toMatchObject({ status: 400, body: { code } })
})
