import { expect, test } from 'vitest'
import { graphSchema, usesDemoData } from '@/engine/core'
import { sourceStatisticsOf, sourceStepsOf } from '@/engine/server'
import demo from '@/public/templates/eth-usd-demo.json'
import jsonApi from '@/public/templates/http-json-feed.json'
import { bundleToDeploy } from '../bundles/compile'
import { catalogue } from '../catalogue'
import { labelSources, publicPathOf } from './source-labels'

function describeSources(template: object, settings: Record<string, object> = {}) {
  const graph = graphSchema.parse(template)
  const nodes = graph.nodes.map((node) => ({ ...node, config: { ...node.config, ...settings[node.brick] } }))
  const { content } = bundleToDeploy({ ...graph, nodes })
  const sources = sourceStepsOf(content, catalogue)
  const labels = labelSources(content, sources)
  expect(labels).toHaveLength(sourceStatisticsOf(sources, []).length)
  expect(usesDemoData(content, catalogue)).toBe(labels.some((label) => label.usesDemoData))
  return labels
}

test('each exchange of the demo market is labelled as demo data, and no real one is', () => {
  expect(describeSources(demo)).toEqual(Array(6).fill({ title: 'Price oracle', usesDemoData: true }))
  expect(describeSources(demo, { 'price-oracle': { demo: false } })).toEqual(Array(6).fill({ title: 'Price oracle' }))
})

test.each([
  ['https://market.demo.invalid/weather', { usesDemoData: true }],
  ['https://market.demo.invalid.example.org/weather', {}],
])('the source %s is named by its brick and path', (url, flag) => {
  expect(describeSources(jsonApi, { 'http-fetch': { url } })).toEqual([{ title: 'HTTP fetch', path: '/weather', ...flag }])
})

test.each([
  ['https://me:pw@rain.example/v1/daily_rainfall_totals.json?key=abc#top', '/v1/daily_rainfall_totals.json'],
  ['https://rain.example/{secret:KEY}/today', '/…/today'],
  ['https://rain.example/v2/9f8e7d6c-5b4a-4c3d-8e2f-1a0b9c8d7e6f/today;key=abc', '/v2/…/…'],
  ['https://rain.example/?key=abc', undefined],
  ['not a URL', undefined],
])('the path of %s is shown as %s', (url, path) => expect(publicPathOf(url, 'rain.example')).toBe(path))
