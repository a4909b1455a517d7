import { expect, it } from 'vitest'
import { emptyGraph, encodeShare } from '@/engine/core'
import { type InputKind, kindOfInput } from './input-kind'

const PAYLOAD = encodeShare(emptyGraph('Rain'))
const GRAPH = JSON.stringify(emptyGraph('Rain'))
const TOKEN = '0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48'

const EXAMPLES: Record<InputKind, string[]> = {
  job: ['type = "cron"\nschemaVersion = 1', '{ "nodes": [{ "type": "n8n-nodes-base.httpRequest" }] }'],
  link: [
    ` https://bricks.example/s#${PAYLOAD}\n`,
    `#${PAYLOAD}`,
    `Https://bricks.example/s#${PAYLOAD}`,
    `bricks.example/s#${PAYLOAD}`,
    `Try <https://bricks.example/s#${PAYLOAD}>.`,
    'HTTPS://bricks.example/templates/gold-price',
    '"localhost:3000/link#s3cret"',
    'https://bricks.example/s',
    'https://bricks.example/templates/gold-price?x=1',
    'https://bricks.example/login?next=%2Ftemplates%2Fgold-price',
    `https://bricks.example/deployments/0x${'1'.repeat(64)}`,
  ],
  workflow: [GRAPH, `Here it is:\n${GRAPH}`, '{ "nodes": NaN', JSON.stringify(emptyGraph(`From a.example/s#${PAYLOAD}`))],
  url: ['https://api.example/v1/price?pair=ETH', 'http://127.0.0.1:4310/status/db', 'https://api.example/runs/7'],
  // The source’s dialog says how many digits a short address lacks.
  address: [TOKEN, TOKEN.slice(0, 20)],
  sentence: [
    '',
    'v2.5',
    'ETH/USD',
    '1.5/s',
    'read https://api.example/docs#v2.latest-prices hourly',
    'write https://api.example/price every hour',
    `alert me when ${TOKEN} moves`,
    'use the key {secret:API_KEY}',
  ],
}

it.each(Object.entries(EXAMPLES))('recognises each %s', (kind, texts) => {
  expect(texts.map(kindOfInput)).toEqual(texts.map(() => kind))
})
