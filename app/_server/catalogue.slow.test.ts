import { beforeAll, expect, test } from 'vitest'
import type { Problem } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { bricks } from '@/bricks'
import { ask, useTestDatabase } from './test-api'

const { getBrick: brick, listBricks: list, compile, getTemplate: template, listTemplates: templates } = handlers

beforeAll(async () => (await useTestDatabase()).drop)

test('every brick is listed with its settings as JSON Schema', async () => {
  const { body } = await ask<{ bricks: { id: string; config: { type: string } }[] }>(list)
  expect(body.bricks.map(({ id }) => id)).toEqual(bricks.map(({ id }) => id))
  expect(body.bricks.every(({ config }) => config.type === 'object')).toBe(true)
})

test('a brick comes with its help page', async () => {
  const { body } = await ask<{ title: string; readme: string }>(brick, { params: { id: 'median' } })
  expect(body.title).toBe('Median')
  expect(body.readme).toContain('# Median')
  expect((await ask<Problem>(brick, { params: { id: 'nope' } })).body.code).toBe('brick_unknown')
})

test('an older version of a brick is addressed as id@version', async () => {
  expect((await ask(brick, { params: { id: 'round@1' } })).body).toMatchObject({ id: 'round', version: 2, versions: [2, 1] })
  expect(await ask(brick, { params: { id: 'round@9' } })).toMatchObject({ status: 404, body: { code: 'brick_unknown' } })
})

test('every template compiles to a bundle that may be deployed', async () => {
  const { status, body } = await ask<{ templates: { slug: string }[] }>(templates)
  expect(status, JSON.stringify(body).slice(0, 500)).toBe(200)
  expect(body.templates.length).toBeGreaterThan(0)
  for (const { slug } of body.templates) {
    const { graph } = (await ask<{ graph: object }>(template, { params: { slug } })).body
    const compiled = await ask<{ ok: boolean; bundleId: string }>(compile, { method: 'POST', body: { graph, deploying: true } })
    expect([slug, compiled.body.ok]).toEqual([slug, true])
  }
})

test('a template’s slug is no path', async () => {
  expect((await ask<Problem>(template, { params: { slug: '../../package' } })).status).toBe(404)
})
