import { expect, it } from 'vitest'
import { bricks } from '.'
import example from './substrate-call/example.json'

const versionsOf = (id: string) => bricks.filter((brick) => brick.id === id)
const url = 'https://own.example/path'
const call = example.nodes.find(({ brick }) => brick === 'substrate-call').config

it.each([
  ['notify', 'send a message to own.example', { url }],
  ['notify', 'send to Slack', { channel: 'slack', url }],
  ['notify', 'send an e-mail', { channel: 'email' }],
  ['storage-write', 'store a document at own.example', { url }],
  ['substrate-call', 'call Balances.transfer_keep_alive', call],
  ['substrate-call', 'send a message to parachain 2000', { mode: 'transact', destination: 'sibling', parachain: 2000 }],
  ['substrate-call', 'send a message to the relay chain', { mode: 'transact', destination: 'relay' }],
])('every version of %s states its result as “%s”', (id, phrase, settings) => {
  const phrases = versionsOf(id).flatMap((brick) =>
    (brick.effect ?? brick.settle).results({ ...brick.config.parse({}), ...settings }).map(({ verb, object }) => `${verb} ${object}`),
  )
  expect(new Set(phrases)).toEqual(new Set([phrase]))
})

it.each([
  ['GET', 60_000],
  ['POST', undefined],
])('every version of HTTP fetch declares that a %s is reused for %s ms', (method, cacheMs) => {
  const declared = versionsOf('http-fetch').map((brick) => brick.source.cacheMs({ method, maxAgeMs: 60_000 }))
  expect(new Set(declared)).toEqual(new Set([cacheMs]))
})
