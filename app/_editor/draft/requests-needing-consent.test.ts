import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, emptyGraph, type GraphNode } from '@/engine/core'
import { requestsNeedingConsent } from './requests-needing-consent'

const url = 'https://api.example/x'
const held = (brick: string, config: GraphNode['config']) =>
  requestsNeedingConsent(
    { ...emptyGraph(), nodes: [{ id: 'a', brick, version: 1, config, position: { x: 0, y: 0 } }] },
    catalogueOf(bricks),
  )

it('lets plain reads go, and effects, which a dry run does not perform', () => {
  expect([...held('http-fetch', { url }), ...held('price-oracle', {}), ...held('http-send', { url, method: 'POST' })]).toEqual([])
})

it('holds other methods, and what carries a secret', () => {
  expect(held('http-fetch', { url, method: 'DELETE' })).toEqual([`DELETE ${url}`])
  expect(held('graphql', { url, query: '{ a }' })).toEqual([`POST ${url}`])
  expect(held('http-fetch', { url, headers: { key: '{secret:KEY}' } })).toEqual([`GET ${url}`])
})

it('judges each request of Sources', () => {
  const sources = [{ request: { url } }, { request: { url, method: 'PUT' } }]
  expect(held('sources', { sources })).toEqual([`PUT ${url}`])
})
